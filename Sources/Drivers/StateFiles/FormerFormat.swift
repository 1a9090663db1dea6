/// The format that a `NodeStateFile` had before it got a version and a checksum. It is always read. It is also written
/// for as long as a program that knows no other may come back to the file.
package struct FormerFormat<Value>: Sendable {
    /// Returns nil for a text that is damaged, as far as the format can show that.
    package let decode: @Sendable (String) -> Value?
    package let encode: @Sendable (Value) throws -> String
    /// Returns true while the file is to be written in this format.
    package var isInUse: @Sendable () -> Bool = { true }

    package init(decode: @escaping @Sendable (String) -> Value?, encode: @escaping @Sendable (Value) throws -> String) {
        self.decode = decode
        self.encode = encode
    }

    /// Returns a format that is read, but never written.
    package static func retired(decode: @escaping @Sendable (String) -> Value?) -> Self {
        var format = Self(decode: decode) { _ in "" }
        format.isInUse = { false }
        return format
    }

    func value(in bytes: [UInt8]) -> Value? {
        // In the present format, an empty file has been truncated.
        guard !bytes.isEmpty || self.isInUse() else { return nil }
        return String(validating: bytes, as: UTF8.self).flatMap(self.decode)
    }
}
