/// An encryption provider: one way to encrypt and decrypt stored values.
protocol ValueSealer: Sendable {
    /// The bytes with which its values begin, which name the provider and its key.
    var prefix: [UInt8] { get }

    /// True if the value was encrypted by this provider.
    func matches(_ value: [UInt8]) -> Bool

    /// True if the value is in the form that this provider would write now.
    func isCurrent(_ value: [UInt8]) -> Bool

    /// - Parameter context: the key in the store, which the value may be bound to.
    func seal(_ plain: [UInt8], context: [UInt8]) throws -> [UInt8]

    /// Decrypts a value that `matches`; returns nil if that needs a call to a KMS plugin.
    ///
    /// Throws if the value was tampered with, or encrypted with another secret of the same name.
    func openAtOnce(_ value: [UInt8], context: [UInt8]) throws -> [UInt8]?

    /// Decrypts a value that `matches`, calling a KMS plugin if necessary.
    func open(_ value: [UInt8], context: [UInt8]) async throws -> [UInt8]
}

extension ValueSealer {
    func open(_ value: [UInt8], context: [UInt8]) async throws -> [UInt8] {
        guard let opened = try self.openAtOnce(value, context: context) else {
            throw EncryptionError("the provider cannot decrypt the value without a KMS plugin")
        }
        return opened
    }
}
