internal import Store

/// A watch of an `EncryptedStore`: the events of the one below, opened by the rules of the moment.
final class EncryptedWatch: StoreWatchSource {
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
                // Nobody could see it before; that it goes is news to nobody.
                batch.events[index].previous = nil
            }
        }
        return batch
    }

    func requestProgress() { self.watch.requestProgress() }

    func cancel() { self.watch.cancel() }
}
