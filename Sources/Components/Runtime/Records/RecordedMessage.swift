internal import FoundationEssentials
internal import Wire

/// A message in a record: its bytes in the file, itself in memory, where every list of pods looks at it.
struct RecordedMessage<Content: TypedMessage & Sendable>: Codable, Sendable {
    var content: Content

    init(_ content: Content) { self.content = content }

    /// It was encoded here, so it decodes; a damaged file gives an empty one.
    init(from decoder: any Decoder) throws {
        let bytes = try decoder.singleValueContainer().decode(Data.self)
        self.content = (try? Content(protobuf: Array(bytes))) ?? Content()
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(Data(self.content.protobuf()))
    }
}
