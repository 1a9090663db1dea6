internal import MVCC
internal import NIOCore
internal import RPC
internal import Raft
internal import Storage
internal import Synchronization

// The answers of etcdserverpb.KV, encoded by hand because each read and each write passes through here.

extension OperationResult {
    /// Encodes the response to this operation with the given header.
    func encoded(header: [UInt8]) -> [UInt8] {
        var writer = EtcdFieldWriter(capacity: header.count + 64)
        // The header has the same number in all four responses.
        writer.write(FieldNumber.RangeResponse.header, message: header)
        switch self {
        case .range(let found):
            for value in found.values { writer.write(FieldNumber.RangeResponse.kvs, message: value.encoded()) }
            writer.write(FieldNumber.RangeResponse.more, found.more)
            writer.write(FieldNumber.RangeResponse.count, found.count)
        case .put(let previous, _):
            if let previous { writer.write(FieldNumber.PutResponse.prevKv, message: previous.encoded()) }
        case .delete(let count, let previous, _):
            writer.write(FieldNumber.DeleteRangeResponse.deleted, count)
            for value in previous { writer.write(FieldNumber.DeleteRangeResponse.prevKvs, message: value.encoded()) }
        case .transaction(let succeeded, let results, _):
            writer.write(FieldNumber.TxnResponse.succeeded, succeeded)
            for result in results { writer.write(FieldNumber.TxnResponse.responses, message: result.encodedStep()) }
        }
        return writer.bytes
    }

    /// Encodes the response of one operation in a transaction. Its header has only the revision.
    private func encodedStep() -> [UInt8] {
        var header = EtcdFieldWriter(capacity: 16)
        header.write(FieldNumber.ResponseHeader.revision, self.revision)
        var writer = EtcdFieldWriter()
        let number =
            switch self {
            case .range: FieldNumber.ResponseOp.responseRange
            case .put: FieldNumber.ResponseOp.responsePut
            case .delete: FieldNumber.ResponseOp.responseDeleteRange
            case .transaction: FieldNumber.ResponseOp.responseTxn
            }
        writer.write(number, message: self.encoded(header: header.bytes))
        return writer.bytes
    }
}

extension EtcdWatchStream {
    /// An encoded WatchResponse with events.
    static func encoded(
        _ events: [ChangeEvent],
        _ id: Int64,
        header: [UInt8],
        withPrevious: Bool
    ) -> [UInt8] {
        let size = events.reduce(header.count + 32) { $0 + $1.current.key.count + $1.current.value.count + 80 }
        var writer = EtcdFieldWriter(capacity: size)
        writer.write(FieldNumber.WatchResponse.header, message: header)
        writer.write(FieldNumber.WatchResponse.watchId, id)
        for event in events {
            let value = event.current.encoded()
            var message = EtcdFieldWriter(capacity: value.count + 16)
            message.write(FieldNumber.Event.type, event.isDeletion)
            message.write(FieldNumber.Event.kv, message: value)
            if withPrevious, let previous = event.previous {
                message.write(FieldNumber.Event.prevKv, message: previous.encoded())
            }
            writer.write(FieldNumber.WatchResponse.events, message: message.bytes)
        }
        return writer.bytes
    }
}

extension StoreMember {
    /// The encoded header of an answer given at a revision.
    func encodedHeader(revision: Int64) -> [UInt8] {
        var writer = EtcdFieldWriter(capacity: 48)
        writer.write(FieldNumber.ResponseHeader.clusterId, self.clusterID)
        writer.write(FieldNumber.ResponseHeader.memberId, self.memberID)
        writer.write(FieldNumber.ResponseHeader.revision, revision)
        writer.write(FieldNumber.ResponseHeader.raftTerm, self.status.term.rawValue)
        return writer.bytes
    }

    /// The framed answer to a keep-alive.
    func framedKeepAlive(_ id: Int64, _ timeToLive: Int64) -> ByteBuffer {
        var writer = EtcdFieldWriter(capacity: 96)
        writer.write(
            FieldNumber.LeaseKeepAliveResponse.header,
            message: self.encodedHeader(revision: self.hub.currentRevision)
        )
        writer.write(FieldNumber.LeaseKeepAliveResponse.id, id)
        writer.write(FieldNumber.LeaseKeepAliveResponse.ttl, timeToLive)
        return Self.framed(writer.bytes)
    }

    /// Returns a framed message with only a header, which is the response to most puts.
    private func framedHeader(revision: Int64) -> ByteBuffer {
        let header = self.encodedHeader(revision: revision)
        var frame = GRPCFrame(capacity: header.count + 2)
        // A header is never so long that its length takes more than a byte.
        frame.append(count: header.count + 2) { bytes in
            bytes[0] = UInt8(FieldNumber.PutResponse.header << 3 | 2)
            bytes[1] = UInt8(header.count)
            UnsafeMutableRawBufferPointer(rebasing: bytes[2...]).copyBytes(from: header)
        }
        return frame.finish()
    }

    private static func framed(_ bytes: [UInt8]) -> ByteBuffer {
        var frame = GRPCFrame(capacity: bytes.count)
        frame.append(bytes)
        return frame.finish()
    }

    /// The framed answer to an operation.
    func framed(_ result: OperationResult) -> ByteBuffer {
        if case .put(nil, let revision) = result { return self.framedHeader(revision: revision) }
        return Self.framed(result.encoded(header: self.encodedHeader(revision: result.revision)))
    }

    /// The answer to a read. Values that are sent as they are stored are copied once, from the mapped file.
    func answer(to query: RangeQuery) throws -> EtcdReadAnswer {
        let view = try self.view()
        self.status.metrics.ranges.add(1, ordering: .relaxed)
        guard query.isPlain else {
            let found = try Self.evaluate(view) { view throws(MVCCError) in try view.range(query) }
            return .whole(self.framed(.range(found)))
        }
        var values = EtcdStoredValues()
        let found = try Self.evaluate(view) { view throws(MVCCError) in
            try view.range(plain: query) { values.append($0) }
        }
        var head = EtcdFieldWriter()
        head.write(FieldNumber.RangeResponse.header, message: self.encodedHeader(revision: view.currentRevision))
        var tail = EtcdFieldWriter(capacity: 16)
        tail.write(FieldNumber.RangeResponse.more, found.more)
        tail.write(FieldNumber.RangeResponse.count, found.count)
        let count = values.encodedCount
        let messageBytes = head.bytes.count + count + tail.bytes.count
        if count > Self.wholeBytesMax {
            var beginning = GRPCFrame(capacity: head.bytes.count, messageBytes: messageBytes)
            beginning.append(head.bytes)
            let end = ByteBuffer(bytes: tail.bytes)
            return .pieces(EtcdRangePieces(view, values, head: beginning.buffer, tail: end))
        }
        var frame = GRPCFrame(capacity: messageBytes)
        frame.append(head.bytes)
        withExtendedLifetime(view) {
            frame.append(count: count) { values.write(first: count, into: $0) }
        }
        guard view.isIntact else { throw StoreError(.corrupt, "failed to read values from the database") }
        frame.append(tail.bytes)
        return .whole(frame.finish())
    }

    /// The maximum size of a response that is built in one piece.
    private static let wholeBytesMax = 256 * 1024
}
