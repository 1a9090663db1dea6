import Core
import Testing

@testable import Storage

struct ChecksumTests {
    @Test func isCastagnolis() {
        #expect(Checksum.of(Array("123456789".utf8)[...]) == 0xE306_9283)
    }

    /// Long inputs are summed in several lanes; single bytes are not.
    @Test func aWholeHasTheSumOfItsBytesInOrder() {
        var generator = SeededGenerator(seed: 1)
        let bytes = (0..<2500).map { _ in UInt8.random(in: 0...255, using: &generator) }
        var sum: UInt32 = 0
        for index in bytes.indices {
            sum = Checksum.of(bytes[index...index], after: sum)
            #expect(Checksum.of(bytes[...index]) == sum)
        }
    }
}
