/// An error decoding or encoding a DNS message.
package struct DNSMessageError: Error, Hashable, Sendable {
    /// The kind of failure.
    package enum Code: String, Sendable, CaseIterable {
        /// The bytes end before the message does.
        case truncated
        /// A label is longer than 63 bytes, empty, or of a reserved kind.
        case badLabel
        /// A name is longer than 255 bytes.
        case nameTooLong
        /// A compression pointer does not point backwards.
        case badPointer
        /// A record's data does not have its type's form.
        case badRecord
        /// The message is longer than 65535 bytes.
        case tooLarge
    }

    /// The kind of failure.
    package var code: Code
    /// The error's offset in the message.
    package var offset: Int

    init(_ code: Code, at offset: Int) {
        self.code = code
        self.offset = offset
    }
}
