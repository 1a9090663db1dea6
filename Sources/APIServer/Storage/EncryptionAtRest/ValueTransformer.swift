/// Keeps the values of a resource in the first of its ways, and reads those of all.
struct ValueTransformer: Sendable {
    let sealers: [any ValueSealer]

    /// - Precondition: there is a way.
    init(_ sealers: [any ValueSealer]) {
        precondition(!sealers.isEmpty, "a resource has at least one provider")
        self.sealers = sealers
    }

    func seal(_ plain: [UInt8], key: [UInt8]) throws -> [UInt8] {
        try self.sealers[0].seal(plain, context: key)
    }

    func open(_ value: [UInt8], key: [UInt8]) async throws -> [UInt8] {
        guard let sealer = self.sealers.first(where: { $0.matches(value) }) else {
            throw EncryptionError("no matching prefix found", isLasting: true)
        }
        if let opened = try sealer.openAtOnce(value, context: key) { return opened }
        return try await sealer.open(value, context: key)
    }

    /// True if the value is stale: it would be written differently now.
    func isStale(_ value: [UInt8]) -> Bool {
        !self.sealers[0].isCurrent(value)
    }
}
