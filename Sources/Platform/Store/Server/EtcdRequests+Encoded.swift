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
            switch field.tag {
            case 0x0A: key = Array(bytes[field.content])
            case 0x12: rangeEnd = Array(bytes[field.content])
            case 0x18 where field.isNatural: limit = Int64(field.value)
            case 0x20 where field.isNatural: revision = Int64(field.value)
            case 0x38 where field.isFlag: isSerializable = field.value == 1
            case 0x40 where field.isFlag: keysOnly = field.value == 1
            case 0x48 where field.isFlag: countOnly = field.value == 1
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
            switch field.tag {
            case 0x0A: self.key = Array(bytes[field.content])
            case 0x12: self.value = Array(bytes[field.content])
            case 0x18 where field.isNatural: self.lease = Int64(field.value)
            case 0x20 where field.isFlag: self.wantsPrevious = field.value == 1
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
        var operands: [UInt64: Int64] = [:]
        var cursor = ProtobufCursor(range)
        while let field = cursor.next(in: bytes.span) {
            switch field.tag {
            case 0x08 where field.isNatural: relation = field.value
            case 0x10 where field.isNatural: target = field.value
            case 0x1A: key = Array(bytes[field.content])
            case 0x20, 0x28, 0x30:
                // The operands are a oneof, so leave a second one to the general decoder.
                guard operands.isEmpty, field.isNatural else { return nil }
                operands[field.tag] = Int64(field.value)
            default: return nil
            }
        }
        guard cursor.isAtEnd, !key.isEmpty, let relation = Relation(rawValue: Int32(truncatingIfNeeded: relation))
        else { return nil }
        switch target {
        case 0: self.init(KeyRange(key: key), relation, .version(operands[0x20] ?? 0))
        case 1: self.init(KeyRange(key: key), relation, .createRevision(operands[0x28] ?? 0))
        case 2: self.init(KeyRange(key: key), relation, .modRevision(operands[0x30] ?? 0))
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
            switch field.tag {
            case 0x0A:
                guard let comparison = Comparison(usual: bytes, in: field.content) else { return nil }
                self.comparisons.append(comparison)
            case 0x12:
                guard let step = Operation(usual: bytes, in: field.content) else { return nil }
                self.success.append(step)
            case 0x1A:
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
        switch field.tag {
        case 0x0A:
            guard let query = RangeQuery(usual: bytes, in: field.content) else { return nil }
            self = .range(query)
        case 0x12:
            guard let put = PutOperation(usual: bytes, in: field.content) else { return nil }
            self = .put(put)
        case 0x1A:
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
            switch field.tag {
            case 0x0A: key = Array(bytes[field.content])
            case 0x12: rangeEnd = Array(bytes[field.content])
            case 0x18 where field.isFlag: wantsPrevious = field.value == 1
            default: return nil
            }
        }
        guard cursor.isAtEnd, !key.isEmpty else { return nil }
        self.init(KeyRange(key: key, rangeEnd: rangeEnd), wantsPrevious: wantsPrevious)
    }
}

extension ProtobufCursor.Field {
    /// True for a varint of nine bytes at most, which fits an `Int64` and is not negative.
    var isNatural: Bool { self.content.count <= 9 }

    /// True for a Boolean in its usual encoding.
    fileprivate var isFlag: Bool { self.content.count == 1 && self.value <= 1 }
}
