import Core
import Testing

@testable import KubernetesClient

struct HashTrieTests {
    private final class Counted: Sendable {}

    private struct Colliding: Hashable {
        var number: Int

        func hash(into hasher: inout Hasher) {}
    }

    @Test func copiesAgreeWithDictionariesAsItGrowsAndShrinks() {
        var random = SeededGenerator(seed: 1)
        var trie = HashTrie<Int, Int>()
        var model: [Int: Int] = [:]
        var copies: [(HashTrie<Int, Int>, [Int: Int])] = []
        for step in 0..<12_000 {
            let key = Int.random(in: 0..<1000, using: &random)
            let value = (3000..<10_000).contains(step) ? nil : step
            trie[key] = value
            model[key] = value
            if step % 500 == 0 { copies.append((trie, model)) }
        }
        for (trie, model) in copies {
            #expect(trie.count == model.count)
            #expect(trie.keys.sorted() == model.keys.sorted())
            #expect((0..<1000).allSatisfy { trie[$0] == model[$0] })
        }
    }

    @Test func writeBesideACopyCopiesOneLeaf() {
        let value = Counted()
        var trie = HashTrie<Int, Counted>()
        for key in 0..<5000 { trie[key] = value }
        let copy = trie
        // Every entry that is copied retains the value once more.
        let before = _getRetainCount(value)
        trie[-1] = Counted()
        let copied = Int(_getRetainCount(value)) - Int(before)
        withExtendedLifetime((trie, copy)) {}
        #expect(before >= 5000)
        #expect(copied <= HashTrie<Int, Counted>.leafMax)
    }

    @Test func keysOfOneHashAreKept() {
        var trie = HashTrie<Colliding, Int>()
        for number in 0..<100 { trie[Colliding(number: number)] = number }
        #expect((0..<100).allSatisfy { trie[Colliding(number: $0)] == $0 })
    }
}
