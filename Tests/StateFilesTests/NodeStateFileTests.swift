import Linux
import StateFiles
import Testing

final class NodeStateFileTests {
    private struct Note: StateValue, Codable, Equatable {
        static let version = 1
        var text: String
    }

    private struct LaterNote: StateValue, Codable, Equatable {
        static let version = 2
        var text: String
    }

    private let path = "\(CurrentProcess.temporaryDirectory)/state-file-\(UInt64.random(in: 0 ... .max))"

    deinit { try? Files.remove(self.path) }

    @Test func aMissingFileHasNoValue() throws {
        let file = NodeStateFile<Note>(path: self.path)
        #expect(try file.read() == nil)
        try file.write(Note(text: "a"))
        #expect(try file.read() == Note(text: "a"))
        try file.remove()
        try file.remove()
        #expect(try file.read() == nil)
    }

    @Test func everyFlippedBitAndEveryTruncationIsDamage() throws {
        let file = NodeStateFile<Note>(path: self.path)
        try file.write(Note(text: "a"))
        let sound = try Files.read(self.path)
        var variants = sound.indices.map { Array(sound.prefix($0)) }
        for bit in 0..<sound.count * 8 {
            var flipped = sound
            flipped[bit / 8] ^= 1 << (bit % 8)
            variants.append(flipped)
        }
        for variant in variants {
            try Files.write(variant, to: self.path)
            let error = #expect(throws: StateFileError.self) { try file.read() }
            #expect(error?.code == .damaged)
        }
    }

    @Test func earlierVersionsAreReadAndLaterOnesRefused() throws {
        let earlier = NodeStateFile<Note>(path: self.path)
        let later = NodeStateFile<LaterNote>(path: self.path, former: .retired { LaterNote(text: $0) })
        try Files.write(Array("imported".utf8), to: self.path)
        #expect(try later.read()?.text == "imported")
        try earlier.write(Note(text: "a"))
        #expect(try later.read()?.text == "a")
        try later.write(LaterNote(text: "b"))
        let error = #expect(throws: StateFileError.self) { try earlier.read() }
        #expect(error?.description == "\(self.path) was written by a later version of Martlet")
    }
}
