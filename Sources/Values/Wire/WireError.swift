/// An error for bytes that are not a valid encoding of the expected message.
package struct WireError: Error, Hashable, Sendable {
    package enum Code: String, Sendable, CaseIterable {
        /// A field or its length runs past the end of the bytes, or a number has too many bytes.
        case truncated
        /// A tag or wire type that no encoder writes, or that the schema contradicts.
        case malformed
        /// Messages are nested deeper than `MessageLimits.depthMax`.
        case tooDeep
        /// A string that is not UTF-8, or that holds a NUL where `FieldSchema.allowsNUL` forbids it.
        case invalidString
        /// A frame or message larger than its reader allows.
        case tooLarge
    }

    package var code: Code
    /// The message type, and the field where one is known.
    package var message: String

    package init(code: Code, message: String) {
        self.code = code
        self.message = message
    }
}

/// The limits for decoding untrusted input.
package enum MessageLimits {
    /// The maximum nesting depth of messages, as libprotobuf-c has no limit of its own. The deepest legitimate messages
    /// (CRD schemas, etcd transactions) stay far below it.
    package static let depthMax = 100
}
