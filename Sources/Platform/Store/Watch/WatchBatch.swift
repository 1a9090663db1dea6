internal import MVCC
internal import NIOCore
internal import Synchronization

/// The changes of one publication for all watchers of one range. It caches the encoded responses, which they share.
final class WatchBatch: Sendable {
    /// The watch ID and options that a response depends on beside the events.
    struct Variant: Hashable {
        var watch: Int64
        var wantsPuts: Bool
        var wantsDeletes: Bool
        var wantsPrevious: Bool
    }

    /// The changes in the range.
    let events: [ChangeEvent]
    /// The revision up to which all changes are delivered with this batch.
    let revision: Int64
    private let frames = Mutex<[Variant: ByteBuffer?]>([:])

    init(events: [ChangeEvent], revision: Int64) {
        self.events = events
        self.revision = revision
    }

    /// Returns the response for a variant, encoding it on first use; nil if the variant has no events.
    func frame(_ variant: Variant, _ make: (WatchBatch) -> ByteBuffer?) -> ByteBuffer? {
        self.frames.withLock { frames in
            if let known = frames[variant] { return known }
            let frame = make(self)
            frames[variant] = .some(frame)
            return frame
        }
    }
}
