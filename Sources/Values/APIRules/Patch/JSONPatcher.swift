internal import Documents
internal import KubernetesAPI

/// Carries out the steps of a JSON patch on a document.
struct JSONPatcher {
    private(set) var document: JSONValue
    private var copiedBytes = 0
    private var touchedValues = 0

    private enum Change {
        case add(JSONValue), replace(JSONValue), remove
    }

    init(document: JSONValue) {
        self.document = document
    }

    mutating func apply(_ operation: JSONPatchOperation) throws(StatusError) {
        let value = operation.value ?? .null
        switch operation.kind {
        case .add, .replace:
            try Self.checkDepth(of: value.encoded, at: operation.path)
            try self.change(operation.path, operation.kind == .add ? .add(value) : .replace(value))
        case .remove: try self.change(operation.path, .remove)
        case .test:
            guard (self.value(at: operation.path) ?? .null) == value else { throw Patch.unprocessable }
        case .move:
            let moved = try self.source(operation)
            // A value that moves deeper must be measured, which costs as much as copying it.
            if operation.path.tokens.count > operation.from?.tokens.count ?? 0 {
                try self.charge(moved, at: operation.path)
            }
            if let from = operation.from { try self.change(from, .remove) }
            try self.change(operation.path, .add(moved))
        case .copy:
            let copied = try self.source(operation)
            try self.charge(copied, at: operation.path)
            try self.change(operation.path, .add(copied))
        }
    }

    private mutating func charge(_ value: JSONValue, at pointer: JSONPointer) throws(StatusError) {
        let json = value.encoded
        self.copiedBytes += json.count
        guard self.copiedBytes <= Patch.copiedBytesMax else { throw Patch.unprocessable }
        try Self.checkDepth(of: json, at: pointer)
    }

    /// Throws if the value would be nested too deeply, because a few operations could otherwise overflow the stack.
    private static func checkDepth(of json: [UInt8], at pointer: JSONPointer) throws(StatusError) {
        guard pointer.tokens.count + JSONParser.depth(of: json) > JSONParser.depthMax else { return }
        throw .badRequest("the patch nests the object deeper than \(JSONParser.depthMax) levels")
    }

    private func source(_ operation: JSONPatchOperation) throws(StatusError) -> JSONValue {
        guard let from = operation.from, let value = self.value(at: from) else { throw Patch.unprocessable }
        return value
    }

    func value(at pointer: JSONPointer) -> JSONValue? {
        pointer.tokens.reduce(Optional(self.document)) { value, token in value.flatMap { Self.child(token, of: $0) } }
    }

    private mutating func change(_ pointer: JSONPointer, _ change: Change) throws(StatusError) {
        try self.chargeContainers(on: pointer)
        self.document = try Self.changed(self.document, at: pointer.tokens[...], by: change)
    }

    /// Counts the values in the lists and objects that lead to a change, since the change copies each of them.
    private mutating func chargeContainers(on pointer: JSONPointer) throws(StatusError) {
        var container: JSONValue? = self.document
        for token in pointer.tokens {
            guard let value = container else { break }
            self.touchedValues += value.array?.count ?? value.object?.count ?? 0
            container = Self.child(token, of: value)
        }
        guard self.touchedValues > Patch.touchedValuesMax else { return }
        throw .requestEntityTooLarge(
            "the JSON patch changes large lists or objects too many times; send fewer operations at once"
        )
    }

    private static func child(_ token: String, of value: JSONValue) -> JSONValue? {
        guard let array = value.array else { return value.object?[token] }
        return Self.index(token, count: array.count).map { array[$0] }
    }

    private static func changed(
        _ value: JSONValue,
        at tokens: ArraySlice<String>,
        by change: Change
    ) throws(StatusError) -> JSONValue {
        guard let token = tokens.first else {
            switch change {
            case .add(let new), .replace(let new): return new
            case .remove: throw Patch.unprocessable
            }
        }
        let isLast = tokens.count == 1
        switch value {
        case .object(var object):
            switch change {
            // Unlike RFC 6902 §4.3, Kubernetes replaces a member that is not there, and many patches count on it.
            case .add(let new) where isLast, .replace(let new) where isLast:
                object[token] = new
                return .object(object)
            default: break
            }
            guard let held = object[token] else { throw Patch.unprocessable }
            if isLast, case .remove = change {
                object[token] = nil
            } else {
                object[token] = try Self.changed(held, at: tokens.dropFirst(), by: change)
            }
            return .object(object)
        case .array(var array):
            if isLast, case .add(let new) = change {
                guard let index = token == "-" ? array.count : Self.index(token, count: array.count + 1) else {
                    throw Patch.unprocessable
                }
                array.insert(new, at: index)
                return .array(array)
            }
            guard let index = Self.index(token, count: array.count) else { throw Patch.unprocessable }
            if isLast, case .remove = change {
                array.remove(at: index)
            } else {
                array[index] = try Self.changed(array[index], at: tokens.dropFirst(), by: change)
            }
            return .array(array)
        default: throw Patch.unprocessable
        }
    }

    /// An index below `count`; negative ones count from the end, as Kubernetes' library has it.
    private static func index(_ token: String, count: Int) -> Int? {
        guard let number = Int(token) else { return nil }
        let index = number < 0 ? number + count : number
        return (0..<count).contains(index) ? index : nil
    }
}
