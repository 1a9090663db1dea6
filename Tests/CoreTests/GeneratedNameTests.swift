import Core
import Testing

struct GeneratedNameTests {
    /// A seed that a failed simulation has named must keep its meaning.
    @Test func theSeededGeneratorIsSplitMix64() {
        var generator = SeededGenerator(seed: 0)
        let numbers: [UInt64] = [generator.next(), generator.next()]
        #expect(numbers == [0xE220_A839_7B1D_CDAF, 0x6E78_9E6A_A1B9_65F4])
    }

    @Test func suffixesSpellNoWords() {
        var generator = SeededGenerator(seed: 1)
        let suffixes = (0..<100).map { _ in GeneratedName.suffix(using: &generator) }
        #expect(suffixes.allSatisfy { $0.count == 5 })
        #expect(Set(suffixes.joined()) == Set("bcdfghjklmnpqrstvwxz2456789"))
    }

    @Test(arguments: [(0, "4"), (1_234_567_890, "56789bcdf4")] as [(UInt32, String)])
    func hashesAreSpelledByDigit(hash: UInt32, suffix: String) {
        #expect(GeneratedName.suffix(hash: hash) == suffix)
    }
}
