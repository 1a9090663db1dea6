internal import MVCC
internal import NIOCore
internal import RPC

/// Sends changes to a client directly from the publishing thread. Each response is encoded once for all watches with
/// the same ID and options.
final class EtcdWatchReceiver: WatchReceiver {
    private let id: Int64
    private let options: EtcdWatchOptions
    private let member: StoreMember
    private let responses: RPCWriter<Etcd.WatchResponse>

    init(id: Int64, options: EtcdWatchOptions, member: StoreMember, responses: RPCWriter<Etcd.WatchResponse>) {
        self.id = id
        self.options = options
        self.member = member
        self.responses = responses
    }

    func receive(_ batch: WatchBatch) -> Bool {
        let variant = WatchBatch.Variant(
            watch: self.id,
            wantsPuts: self.options.wantsPuts,
            wantsDeletes: self.options.wantsDeletes,
            wantsPrevious: self.options.wantsPrevious
        )
        guard let frame = batch.frame(variant, self.frame) else { return true }
        return self.responses.offer(framed: frame)
    }

    private func frame(_ batch: WatchBatch) -> ByteBuffer? {
        let events = batch.events.filter(self.options.admits)
        guard !events.isEmpty else { return nil }
        let header = self.member.encodedHeader(revision: batch.revision)
        let wantsPrevious = self.options.wantsPrevious
        let bytes = EtcdWatchStream.encoded(events, self.id, header: header, withPrevious: wantsPrevious)
        var frame = GRPCFrame(capacity: bytes.count)
        frame.append(bytes)
        return frame.finish()
    }
}
