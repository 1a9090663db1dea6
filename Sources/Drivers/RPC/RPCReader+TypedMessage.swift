extension RPCReader where Message: TypedMessage {
    /// Creates a reader that decodes protobuf messages.
    init(_ source: any MessageSource) {
        self.init(source) { try Message(protobuf: $0) }
    }
}

extension RPCWriter where Message: TypedMessage {
    /// Creates a writer that encodes protobuf messages.
    init(_ sink: any MessageSink) {
        self.init(sink) { $0.protobuf() }
    }
}
