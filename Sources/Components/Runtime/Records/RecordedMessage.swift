internal import FoundationEssentials

/// A message in a record. It is stored as protobuf bytes, and kept decoded in memory because every list call reads it.
struct RecordedMessage<Content: TypedMessage & Sendable>: Codable, Sendable {
    var content: Content

    init(_ content: Content) { self.content = content }

    /// Decodes the stored bytes. They were encoded here, so only a damaged file fails, and gives an empty message.
    init(from decoder: any Decoder) throws {
        let bytes = try decoder.singleValueContainer().decode(Data.self)
        self.content = (try? Content(protobuf: Array(bytes))) ?? Content()
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(Data(self.content.protobuf()))
    }
}
