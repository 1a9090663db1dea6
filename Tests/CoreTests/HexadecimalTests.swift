import Core
import Testing

struct HexadecimalTests {
    @Test(arguments: [([], ""), ([0], "00"), ([0x0F, 0xF0], "0ff0"), (Array("foobar".utf8), "666f6f626172")])
    func bytesGetTwoDigitsEach(bytes: [UInt8], text: String) {
        #expect(Hexadecimal.encode(bytes) == text)
    }

    @Test(arguments: [(0, "0000000000000000"), (0x1A2B, "0000000000001a2b"), (UInt64.max, "ffffffffffffffff")])
    func wordsGetSixteen(word: UInt64, text: String) {
        #expect(Hexadecimal.encode(word: word) == text)
    }
}
