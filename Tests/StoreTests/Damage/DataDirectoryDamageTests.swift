import Core
import Foundation
import Store
import Testing

/// Every file of a data directory, damaged in every way that disks and people have: the store starts with all that it
/// acknowledged, or says which file is damaged. It never gives a wrong answer, and no signal ends it.
@Suite(.timeLimit(.minutes(5))) struct DataDirectoryDamageTests {
    enum Damage: CaseIterable, Sendable {
        case emptied, halved, shortened, flipped, zeroed, deleted, directory

        /// How often each is tried, at other places.
        var count: Int { self == .flipped || self == .zeroed ? 6 : 1 }

        func inflict(on path: String, _ random: inout SeededGenerator) throws {
            let url = URL(fileURLWithPath: path)
            var bytes = try Data(contentsOf: url)
            switch self {
            case .emptied: bytes = Data()
            case .halved: bytes = bytes.prefix(bytes.count / 2)
            case .shortened: bytes = bytes.dropLast(min(bytes.count, 4096))
            case .flipped:
                let place = Int.random(in: 0..<max(1, bytes.count), using: &random)
                if !bytes.isEmpty { bytes[place] ^= 1 << UInt8.random(in: 0..<8, using: &random) }
            case .zeroed:
                let start = Int.random(in: 0..<max(1, bytes.count), using: &random) / 4096 * 4096
                let range = start..<min(start + 4096, bytes.count)
                bytes.replaceSubrange(range, with: Data(count: range.count))
            case .deleted, .directory:
                try FileManager.default.removeItem(at: url)
                if self == .directory {
                    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: false)
                }
                return
            }
            try bytes.write(to: url)
        }
    }

    @Test func noDamageIsServed() async throws {
        let written = try await WrittenStore()
        var random = SeededGenerator(seed: 7)
        var started = 0
        var refused = 0
        for name in try written.files() {
            for damage in Damage.allCases {
                for attempt in 0..<damage.count {
                    let store = try written.copy()
                    let comment: Comment = "\(name) \(damage) \(attempt)"
                    try damage.inflict(on: "\(store.path)/\(name)", &random)
                    do {
                        let member = try await WrittenStore.open(store.path)
                        _ = try await store.check(member, comment)
                        #expect(try await member.currentRevision() == store.revision, comment)
                        await member.shutdown()
                        started += 1
                    } catch let error as StoreError {
                        #expect(error.message.contains(store.path), "\(comment): \(error)")
                        #expect(error.isOfDamagedStore, "\(comment): \(error)")
                        refused += 1
                    }
                }
            }
        }
        // Some damage is harmless, or repaired; some is not.
        #expect(started > 10)
        #expect(refused > 10)
    }
}
