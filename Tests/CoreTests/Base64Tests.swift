import Core
import FoundationEssentials
import Testing

struct Base64Tests {
    private static let examples: [([UInt8], String, String)] = [
        ([], "", ""), ([1], "AQ==", "AQ"), ([0xFB, 0xFF], "+/8=", "-_8"), ([0x66, 0x6F, 0x6F], "Zm9v", "Zm9v"),
    ]

    @Test(arguments: Self.examples) func allFormsRoundTrip(bytes: [UInt8], padded: String, url: String) {
        let unpadded = padded.filter { $0 != "=" }
        #expect(Base64.encode(bytes) == padded)
        #expect(Base64.encodeUnpadded(bytes) == unpadded)
        #expect(Base64.encodeURL(bytes) == url)
        #expect(Base64.decode(padded).bytes == bytes)
        #expect(Base64.decodeUnpadded(padded) == bytes)
        #expect(Base64.decodeUnpadded(unpadded) == bytes)
        #expect(Base64.decodeURL(url[...]) == bytes)
    }

    @Test(arguments: [("AA*A", 2), ("A=A=", 1), ("AQ==AQ==", 4), ("====", 0), ("A", 0)])
    func theFirstBadByteIsNamed(text: String, offset: Int) {
        #expect(Base64.decode(text).bytes == nil)
        #expect(Base64.decode(text).invalidAt == offset)
        #expect(Base64.decodeURL(text[...]) == nil)
    }

    @Test func everyLengthAndByteAgreesWithFoundation() {
        for count in 0...300 {
            let bytes = (0..<count).map { UInt8(truncatingIfNeeded: $0 * 7 + count) }
            let lines = Data(bytes).base64EncodedString(options: .lineLength64Characters)
            #expect(Base64.encode(bytes) == Data(bytes).base64EncodedString())
            #expect(Base64.decode(lines).bytes == bytes)
        }
    }
}
