extension TypedMessage {
    /// Returns the message as JSON text. For a kind, it includes `kind` and `apiVersion`.
    package func json() -> [UInt8] { MessageJSONEncoder.encode(self.underlying) }

    /// Decodes JSON text, ignoring unknown fields.
    package init(json bytes: [UInt8]) throws(JSONError) {
        self.init(underlying: try Message(Self.schema, json: bytes))
    }
}

extension Message {
    /// Decodes JSON text, ignoring unknown fields.
    package init(_ schema: MessageSchema, json bytes: [UInt8]) throws(JSONError) {
        var decoder = MessageJSONDecoder()
        self = try decoder.decode(try JSONParser.parse(bytes), as: schema)
    }
}
