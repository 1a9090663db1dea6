internal import Store

extension EncryptionRules {
    /// The maximum number of unreadable keys named in one error.
    private static let namedMax = 20

    /// Decrypts a stored value; one that no rule covers is returned unchanged.
    ///
    /// Throws a `StoreError` that names the key if no configured provider can decrypt it.
    func open(_ stored: StoredValue) async throws -> StoredValue {
        guard let transformer = self.transformer(for: stored.key) else { return stored }
        var opened = stored
        do {
            opened.value = try await transformer.open(stored.value, key: stored.key)
        } catch {
            let key = String(decoding: stored.key, as: UTF8.self)
            throw StoreError(.corrupt, "unable to transform key \"\(key)\": \(error)", cause: error)
        }
        return opened
    }

    /// Decrypts values, keeping their order. The error names those whose encryption key is lost, so that an
    /// administrator knows what to delete.
    func open(_ stored: [StoredValue]) async throws -> [StoredValue] {
        var opened: [StoredValue] = []
        var failure: StoreError?
        var closed: [String] = []
        opened.reserveCapacity(stored.count)
        for value in stored {
            do {
                opened.append(try await self.open(value))
            } catch let error as StoreError where error.isOfLostKey {
                if failure != nil { closed.append("\"\(String(decoding: value.key, as: UTF8.self))\"") }
                failure = failure ?? error
            }
        }
        guard var failure else { return opened }
        if !closed.isEmpty {
            let more = closed.count > Self.namedMax ? ", …" : ""
            failure.message += "; nor \(closed.prefix(Self.namedMax).joined(separator: ", "))\(more)"
        }
        throw failure
    }
}

extension StoreError {
    /// True if the read failed because no key decrypts the value, nor ever will.
    var isOfLostKey: Bool { (self.cause as? EncryptionError)?.isLasting == true }
}
