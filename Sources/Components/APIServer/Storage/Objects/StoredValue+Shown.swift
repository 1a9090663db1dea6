internal import Store

extension StoredValue {
    /// Copies a value that `KeyValueStore.show` has passed. Of its place in history, it has only the `modRevision`.
    init(key: Span<UInt8>, value: Span<UInt8>, modRevision: Int64) {
        self.init(
            key: key.withUnsafeBufferPointer { Array($0) },
            value: value.withUnsafeBufferPointer { Array($0) },
            createRevision: 0,
            modRevision: modRevision,
            version: 0
        )
    }
}
