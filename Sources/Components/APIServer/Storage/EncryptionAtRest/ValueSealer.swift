/// One way to keep values in the store.
protocol ValueSealer: Sendable {
    /// True if the value was encrypted by this provider.
    func matches(_ value: [UInt8]) -> Bool

    /// True if the value is in the form that this provider would write now.
    func isCurrent(_ value: [UInt8]) -> Bool

    /// - Parameter context: the key in the store, which the value may be bound to.
    func seal(_ plain: [UInt8], context: [UInt8]) throws -> [UInt8]

    /// Opens a value that `matches`; nil when that takes somebody else's help.
    ///
    /// Throws when the value was changed, or sealed with another secret of the same name.
    func openAtOnce(_ value: [UInt8], context: [UInt8]) throws -> [UInt8]?

    /// The same with that help.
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
