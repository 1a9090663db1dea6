internal import Store

/// A store layer that encrypts values according to the encryption rules. Its users see plaintext, while the underlying
/// store keeps, logs and replicates only ciphertext.
struct EncryptedStore: StoreLayer {
    /// The number of values that are examined for one error about a lost key.
    private static let examinedMax = 64

    let base: any KeyValueStore
    let encryption: EncryptionAtRest

    private var rules: EncryptionRules { self.encryption.rules }

    func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        var outcome = try await self.base.get(key, revision: revision)
        if let value = outcome.value { outcome.value = try await self.rules.open(value) }
        return outcome
    }

    func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        var page = try await self.base.list(start: start, end: end, limit: limit, revision: revision)
        let rules = self.rules
        guard rules.touches(start: start, end: end) else { return page }
        page.values = try await rules.open(page.values)
        return page
    }

    func show(
        start: [UInt8],
        end: [UInt8],
        revision: Int64,
        skipping isSkipped: (_ key: Span<UInt8>, _ modRevision: Int64) -> Bool,
        _ body: (_ key: Span<UInt8>, _ value: Span<UInt8>, _ modRevision: Int64) -> Bool
    ) async throws -> Int64? {
        guard self.rules.touches(start: start, end: end) else {
            return try await self.base.show(start: start, end: end, revision: revision, skipping: isSkipped, body)
        }
        var start = start
        var revision = revision
        // Decrypting may have to wait for a KMS plugin, so the store is read anew for each value that is not skipped.
        while true {
            var sealed: StoredValue?
            let shown = try await self.base.show(start: start, end: end, revision: revision, skipping: isSkipped) {
                sealed = StoredValue(key: $0, value: $1, modRevision: $2)
                return false
            }
            guard let shown, let sealed else { return shown }
            revision = shown
            let plain = try await self.open(sealed, listingTo: end, revision: revision)
            guard body(plain.key.span, plain.value.span, plain.modRevision) else { return revision }
            start = plain.key + [0]
        }
    }

    /// Decrypts a value of a list. If its key is lost, the error also names those of the next values whose keys are.
    private func open(_ sealed: StoredValue, listingTo end: [UInt8], revision: Int64) async throws -> StoredValue {
        do {
            return try await self.rules.open(sealed)
        } catch let error as StoreError where error.isOfLostKey {
            _ = try await self.list(start: sealed.key, end: end, limit: Self.examinedMax, revision: revision)
            throw error
        }
    }

    func put(
        _ key: [UInt8],
        _ value: [UInt8],
        expectedModRevision: Int64?,
        lease: Int64
    ) async throws -> PutOutcome {
        let rules = self.rules
        let sealed = try rules.transformer(for: key)?.seal(value, key: key) ?? value
        let outcome = try await self.base.put(key, sealed, expectedModRevision: expectedModRevision, lease: lease)
        guard case .conflict(let current?, let revision) = outcome else { return outcome }
        return .conflict(current: try await rules.open(current), revision: revision)
    }

    func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        switch try await self.base.delete(key, expectedModRevision: expectedModRevision) {
        case .deleted(let previous, let revision):
            // A value that cannot be decrypted can still be deleted.
            .deleted(previous: (try? await self.rules.open(previous)) ?? previous, revision: revision)
        case .conflict(let current, let revision):
            .conflict(current: try await self.rules.open(current), revision: revision)
        case .absent(let revision):
            .absent(revision: revision)
        }
    }

    func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        let watch = try await self.base.watch(start: start, end: end, from: revision)
        guard self.rules.touches(start: start, end: end) else { return watch }
        return StoreWatch(source: EncryptedWatch(watch, encryption: self.encryption))
    }
}

extension EncryptedStore {
    /// A watch of an `EncryptedStore`: the underlying store's events, decrypted with the current rules.
    private final class EncryptedWatch: StoreWatchSource {
        private let watch: StoreWatch
        private let encryption: EncryptionAtRest

        init(_ watch: StoreWatch, encryption: EncryptionAtRest) {
            self.watch = watch
            self.encryption = encryption
        }

        func next() async throws -> StoreWatchBatch? {
            var iterator = self.watch.makeAsyncIterator()
            guard var batch = try await iterator.next() else { return nil }
            let rules = self.encryption.rules
            for index in batch.events.indices {
                if batch.events[index].kind == .put {
                    batch.events[index].value = try await rules.open(batch.events[index].value)
                }
                guard let previous = batch.events[index].previous else { continue }
                do {
                    batch.events[index].previous = try await rules.open(previous)
                } catch let error as StoreError where error.isOfLostKey {
                    // The previous value could not be read, so watchers are not given it.
                    batch.events[index].previous = nil
                }
            }
            return batch
        }

        func requestProgress() { self.watch.requestProgress() }

        func cancel() { self.watch.cancel() }
    }
}
