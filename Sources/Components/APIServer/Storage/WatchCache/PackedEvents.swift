internal import DequeModule
internal import NIOCore
internal import Store
internal import Streams

/// Changes in two allocations, compressed. As objects, those of a busy time lie all over the heap, where a hundred of
/// them keep several hundred pages from being returned.
struct PackedEvents {
    /// A stored value whose key and content lie in `bytes`.
    private struct Value {
        private var rest: StoredValue
        private let key: Range<Int>
        private let content: Range<Int>

        init(_ stored: StoredValue, appendingTo bytes: inout [UInt8]) {
            self.key = bytes.count..<bytes.count + stored.key.count
            bytes += stored.key
            self.content = bytes.count..<bytes.count + stored.value.count
            bytes += stored.value
            self.rest = stored
            self.rest.key = []
            self.rest.value = []
        }

        func stored(in bytes: [UInt8]) -> StoredValue {
            var stored = self.rest
            stored.key = Array(bytes[self.key])
            stored.value = Array(bytes[self.content])
            return stored
        }
    }

    private let changes: [(kind: StoreEvent.Kind, value: Value, previous: Value?)]
    private let bytes: Gzipped
    private let codec: StorageCodec
    let lastRevision: Int64

    /// Nil if there are no events.
    init?(_ events: Deque<WatchCacheEvent>) {
        guard let last = events.last else { return nil }
        var bytes: [UInt8] = []
        func pack(_ value: StoredValue) -> Value { Value(value, appendingTo: &bytes) }
        self.changes = events.map { ($0.change.kind, pack($0.change.value), $0.change.previous.map(pack)) }
        self.bytes = Gzipped { write in write(bytes) }
        self.codec = last.codec
        self.lastRevision = last.revision
    }

    var events: [WatchCacheEvent] {
        let bytes = Array(buffer: self.bytes.decompressed())
        return self.changes.map { kind, value, previous in
            let previous = previous?.stored(in: bytes)
            let change = StoreEvent(kind: kind, value: value.stored(in: bytes), previous: previous)
            return WatchCacheEvent(change, codec: self.codec)
        }
    }
}
