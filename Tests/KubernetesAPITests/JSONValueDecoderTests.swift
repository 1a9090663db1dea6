import Documents
import Testing

struct JSONValueDecoderTests {
    private struct Image: Decodable, Equatable {
        var user: String?
        var labels: [String: String]?
    }

    private func decode(_ text: String) throws -> Image {
        try JSONValueDecoder.decode(Image.self, from: Array(text.utf8))
    }

    @Test func fieldsAreFoundInAnyCaseButKeysOfDictionariesAreNot() throws {
        let image = try self.decode(#"{"USER": "1", "Labels": {"a": "2", "A": "3"}}"#)
        #expect(image == Image(user: "1", labels: ["a": "2", "A": "3"]))
    }

    @Test func aFieldInTwoSpellingsIsRefused() {
        #expect(throws: DecodingError.self) { try self.decode(#"{"user": "1", "User": "1"}"#) }
    }
}
