internal import Store

extension EncryptionRules {
    /// So many keys that could not be read are named in one error.
    private static let namedMax = 20

    /// A value as it is to be read; one that no rule covers is left alone.
    ///
    /// Throws a `StoreError` that names the key, when no provider of the configuration opens it.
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

    /// Values as they are to be read, in their order. The error names all that stay closed, so that whoever gives them
    /// up knows what to delete.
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
