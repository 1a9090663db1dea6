internal import MVCC
internal import RPC

// Single-pass decoders for etcd's hottest requests. An unusual request (with a rare or unknown field, or an error) is
// left to the general decoder, which reports what is wrong with it.

extension RangeQuery {
    init(encoded bytes: [UInt8]) throws {
        guard let usual = RangeQuery(usual: bytes, in: bytes.indices) else {
            try self.init(GRPCDecoding.request(bytes) as Etcd.RangeRequest)
            return
        }
        self = usual
    }

    fileprivate init?(usual bytes: [UInt8], in range: Range<Int>) {
        var key: [UInt8] = []
        var rangeEnd: [UInt8] = []
        var limit: Int64 = 0
        var revision: Int64 = 0
        var keysOnly = false
        var countOnly = false
        var isSerializable = false
        var cursor = ProtobufCursor(range)
        while let field = cursor.next(in: bytes.span) {
            switch field.number {
            case FieldNumber.RangeRequest.key where field.hasLength: key = Array(bytes[field.content])
            case FieldNumber.RangeRequest.rangeEnd where field.hasLength: rangeEnd = Array(bytes[field.content])
            case FieldNumber.RangeRequest.limit where field.isNatural: limit = Int64(field.value)
            case FieldNumber.RangeRequest.revision where field.isNatural: revision = Int64(field.value)
            case FieldNumber.RangeRequest.serializable where field.isFlag: isSerializable = field.value == 1
            case FieldNumber.RangeRequest.keysOnly where field.isFlag: keysOnly = field.value == 1
            case FieldNumber.RangeRequest.countOnly where field.isFlag: countOnly = field.value == 1
            default: return nil
            }
        }
        guard cursor.isAtEnd, !key.isEmpty else { return nil }
        self.init(KeyRange(key: key, rangeEnd: rangeEnd), limit: limit, revision: revision)
        self.keysOnly = keysOnly
        self.countOnly = countOnly
        self.isSerializable = isSerializable
    }
}

extension PutOperation {
    init(encoded bytes: [UInt8]) throws {
        guard let usual = PutOperation(usual: bytes, in: bytes.indices) else {
            try self.init(GRPCDecoding.request(bytes) as Etcd.PutRequest)
            return
        }
        self = usual
    }

    fileprivate init?(usual bytes: [UInt8], in range: Range<Int>) {
        self.init(key: [], value: [])
        var cursor = ProtobufCursor(range)
        while let field = cursor.next(in: bytes.span) {
            switch field.number {
            case FieldNumber.PutRequest.key where field.hasLength: self.key = Array(bytes[field.content])
            case FieldNumber.PutRequest.value where field.hasLength: self.value = Array(bytes[field.content])
            case FieldNumber.PutRequest.lease where field.isNatural: self.lease = Int64(field.value)
            case FieldNumber.PutRequest.prevKv where field.isFlag: self.wantsPrevious = field.value == 1
            default: return nil
            }
        }
        guard cursor.isAtEnd, !self.key.isEmpty else { return nil }
    }
}

extension Comparison {
    fileprivate init?(usual bytes: [UInt8], in range: Range<Int>) {
        var key: [UInt8] = []
        var relation: UInt64 = 0
        var target: UInt64 = 0
        var operands: [Int: Int64] = [:]
        var cursor = ProtobufCursor(range)
        while let field = cursor.next(in: bytes.span) {
            switch field.number {
            case FieldNumber.Compare.result where field.isNatural: relation = field.value
            case FieldNumber.Compare.target where field.isNatural: target = field.value
            case FieldNumber.Compare.key where field.hasLength: key = Array(bytes[field.content])
            case FieldNumber.Compare.version, FieldNumber.Compare.createRevision, FieldNumber.Compare.modRevision:
                // The operands are a oneof, so leave a second one to the general decoder.
                guard operands.isEmpty, field.isNatural else { return nil }
                operands[field.number] = Int64(field.value)
            default: return nil
            }
        }
        guard cursor.isAtEnd, !key.isEmpty, let relation = Relation(rawValue: Int32(truncatingIfNeeded: relation))
        else { return nil }
        switch target {
        case 0: self.init(KeyRange(key: key), relation, .version(operands[FieldNumber.Compare.version] ?? 0))
        case 1:
            self.init(KeyRange(key: key), relation, .createRevision(operands[FieldNumber.Compare.createRevision] ?? 0))
        case 2: self.init(KeyRange(key: key), relation, .modRevision(operands[FieldNumber.Compare.modRevision] ?? 0))
        default: return nil
        }
    }
}

extension Transaction {
    init(encoded bytes: [UInt8]) throws {
        guard let usual = Transaction(usual: bytes, in: bytes.indices) else {
            try self.init(GRPCDecoding.request(bytes) as Etcd.TxnRequest)
            return
        }
        self = usual
    }

    /// Decodes a transaction like those of Kubernetes: at most one operation per branch, so no duplicate keys.
    private init?(usual bytes: [UInt8], in range: Range<Int>) {
        self.init()
        var cursor = ProtobufCursor(range)
        while let field = cursor.next(in: bytes.span) {
            switch field.number {
            case FieldNumber.TxnRequest.compare where field.hasLength:
                guard let comparison = Comparison(usual: bytes, in: field.content) else { return nil }
                self.comparisons.append(comparison)
            case FieldNumber.TxnRequest.success where field.hasLength:
                guard let step = Operation(usual: bytes, in: field.content) else { return nil }
                self.success.append(step)
            case FieldNumber.TxnRequest.failure where field.hasLength:
                guard let step = Operation(usual: bytes, in: field.content) else { return nil }
                self.failure.append(step)
            default: return nil
            }
        }
        guard cursor.isAtEnd, self.success.count <= 1, self.failure.count <= 1 else { return nil }
        guard self.comparisons.count <= Self.operationsMax else { return nil }
    }
}

extension Operation {
    fileprivate init?(usual bytes: [UInt8], in range: Range<Int>) {
        var cursor = ProtobufCursor(range)
        guard let field = cursor.next(in: bytes.span), cursor.isAtEnd else { return nil }
        switch field.number {
        case FieldNumber.RequestOp.requestRange where field.hasLength:
            guard let query = RangeQuery(usual: bytes, in: field.content) else { return nil }
            self = .range(query)
        case FieldNumber.RequestOp.requestPut where field.hasLength:
            guard let put = PutOperation(usual: bytes, in: field.content) else { return nil }
            self = .put(put)
        case FieldNumber.RequestOp.requestDeleteRange where field.hasLength:
            guard let delete = DeleteOperation(usual: bytes, in: field.content) else { return nil }
            self = .delete(delete)
        default: return nil
        }
    }
}

extension DeleteOperation {
    fileprivate init?(usual bytes: [UInt8], in range: Range<Int>) {
        var key: [UInt8] = []
        var rangeEnd: [UInt8] = []
        var wantsPrevious = false
        var cursor = ProtobufCursor(range)
        while let field = cursor.next(in: bytes.span) {
            switch field.number {
            case FieldNumber.DeleteRangeRequest.key where field.hasLength: key = Array(bytes[field.content])
            case FieldNumber.DeleteRangeRequest.rangeEnd where field.hasLength: rangeEnd = Array(bytes[field.content])
            case FieldNumber.DeleteRangeRequest.prevKv where field.isFlag: wantsPrevious = field.value == 1
            default: return nil
            }
        }
        guard cursor.isAtEnd, !key.isEmpty else { return nil }
        self.init(KeyRange(key: key, rangeEnd: rangeEnd), wantsPrevious: wantsPrevious)
    }
}

extension ProtobufCursor.Field {
    /// True for a varint of nine bytes at most, which fits an `Int64` and is not negative.
    var isNatural: Bool { self.isVarint && self.content.count <= 9 }

    /// True for a Boolean in its usual encoding.
    fileprivate var isFlag: Bool { self.isVarint && self.content.count == 1 && self.value <= 1 }
}
