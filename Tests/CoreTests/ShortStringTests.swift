import Core
import Testing

struct ShortStringTests {
    @Test func namesAreStoredInline() {
        #expect("name".shortWords?.0 == UInt64(0x656D_616E).littleEndian)
        #expect("name".shortWords?.1 == UInt64(0xE4) << 56)
        #expect("é".shortWords == nil)
    }

    @Test func everyFormComparesByBytes() {
        let texts = [
            "", "\0", "a", "a\0", "a\0\0", "ab", "b", "é", "e\u{301}", "abcdefgh", "abcdefghi", "abcdefgi",
            "abcdefghijklmno", "abcdefghijklmnp", "abcdefghijklmnop",
        ]
        let forms = texts.flatMap { text -> [String] in
            var onHeap = text
            var shortened = text + "é"
            onHeap.reserveCapacity(100)
            shortened.unicodeScalars.removeLast()
            let filled = String(unsafeUninitializedCapacity: text.utf8.count + 1) {
                $0.initialize(fromContentsOf: (text + "x").utf8) - 1
            }
            return [text, onHeap, shortened, filled]
        }
        for left in forms {
            for right in forms {
                let found: [Bool] = [left == right, left.isSame(as: right), left < right]
                let isSame = left.utf8.elementsEqual(right.utf8)
                #expect(found == [isSame, isSame, left.utf8.lexicographicallyPrecedes(right.utf8)])
            }
        }
    }
}
