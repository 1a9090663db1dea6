import Core
import Testing

struct VarintTests {
    private static func read(_ bytes: [UInt8], end: Int? = nil) -> UInt64? {
        var position = 0
        return Varint.read(at: &position, end: end ?? bytes.count) { bytes[$0] }
    }

    @Test func theLowestBitsComeFirst() {
        var bytes: [UInt8] = []
        bytes.appendVarint(300)
        #expect(bytes == [0xAC, 0x02])
    }

    @Test func numbersOfEverySizeComeBack() {
        let powers: [UInt64] = (0..<64).map { 1 << $0 }
        for number in powers + powers.map({ $0 - 1 }) + [UInt64.max] {
            var bytes: [UInt8] = []
            bytes.appendVarint(number)
            #expect(bytes.count == Varint.size(of: number))
            #expect(Self.read(bytes) == number)
            #expect(Self.read(bytes, end: bytes.count - 1) == nil)
        }
    }

    @Test func tenBytesAreTheMost() {
        let nine = [UInt8](repeating: 0xFF, count: 9)
        #expect(Self.read(nine + [0x7F]) == UInt64.max)
        #expect(Self.read(nine + [0xFF, 0x00]) == nil)
    }
}
