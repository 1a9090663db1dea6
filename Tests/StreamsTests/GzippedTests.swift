import Core
import NIOCore
import Streams
import Testing

struct GzippedTests {
    @Test(arguments: [0, 1, 3, 200]) func piecesComeBackAsOne(_ count: Int) {
        let pieces = (0..<count).map { number in (0..<number * 20).map { UInt8(truncatingIfNeeded: $0 * number) } }
        let kept = Gzipped { write in
            for piece in pieces { write(piece) }
        }
        #expect(Array(buffer: kept.decompressed()) == Array(pieces.joined()))
        #expect(kept.count == pieces.joined().count)
    }

    @Test func onlySectionsThatShrinkAreCompressed() {
        var generator = SeededGenerator(seed: 1)
        let noise = Array(Base64.encode((0..<600_000).map { _ in UInt8(truncatingIfNeeded: generator.next()) }).utf8)
        let text = Array(String(repeating: #"{"name":"value"},"#, count: 50_000).utf8)
        let kept = Gzipped { write in
            for piece in [text, noise, text, noise] { write(piece) }
        }
        #expect(Array(buffer: kept.decompressed()) == text + noise + text + noise)
        // Compressed, the noise would have three quarters of its size.
        #expect((noise.count * 19 / 10..<noise.count * 21 / 10).contains(kept.compressed.count))
        #expect(kept.compressed.capacity < kept.compressed.count * 11 / 10)
    }
}
