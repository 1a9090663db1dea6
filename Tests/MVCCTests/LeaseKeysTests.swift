import Core
import Testing

@testable import MVCC

struct LeaseKeysTests {
    @Test(arguments: UInt64(1)...4) func theLogAgreesWithASet(seed: UInt64) {
        var generator = SeededGenerator(seed: seed)
        var keys = LeaseKeys()
        var model: Set<[UInt8]> = []
        let prefix = [UInt8](repeating: 7, count: 130)
        for _ in 0..<200 {
            let suffix = String(Int.random(in: 0..<12, using: &generator), radix: 2).utf8
            let key = (Bool.random(using: &generator) ? prefix : []) + Array(suffix)
            if model.contains(key) { keys.remove(key) } else { keys.insert(key) }
            model.formSymmetricDifference([key])
            #expect(keys.sorted == model.sorted { $0.lexicographicallyPrecedes($1) })
        }
    }

    @Test func anEventTakesFewBytesAndARemovedOneNone() {
        let names = (0..<1000).map { Array("/registry/events/default/web-\($0 / 5).18c4f2a9e6b\(10_000 + $0)".utf8) }
        var keys = LeaseKeys()
        for name in names { keys.insert(name) }
        #expect(keys.log.count < 16 * names.count)
        for name in names { keys.remove(name) }
        #expect(keys.log.isEmpty)
    }
}
