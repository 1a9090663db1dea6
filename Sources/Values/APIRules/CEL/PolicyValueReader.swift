internal import CEL
internal import Core
internal import Documents

/// Converts the result of a mutation to JSON.
struct PolicyValueReader {
    /// A cheap expression can name one value any number of times, so the result needs a limit of its own.
    private var bytesLeft = Patch.copiedBytesMax

    /// - Parameter type: the name that an `Object…{}` in this place must have; nil outside of any.
    mutating func json(_ value: CELValue, type: String? = nil, depth: Int = 0) throws(PolicyPatch.PatchError)
        -> JSONValue
    {
        try self.spend(1)
        guard depth < JSONParser.depthMax else {
            throw PolicyPatch.PatchError(text: "the patch nests deeper than \(JSONParser.depthMax) levels")
        }
        switch value {
        case .null, .optional(.none): return .null
        case .optional(let held?): return try self.json(held, type: type, depth: depth + 1)
        case .bool(let truth): return .bool(truth)
        case .int(let number): return .integer(number)
        case .uint(let number) where number <= Int64.max: return .integer(Int64(number))
        case .double(let number) where number.isFinite:
            return Int64(exactly: number).map { .integer($0) } ?? .double(number)
        case .string(let text): return try self.string(text)
        case .bytes(let bytes): return try self.string(Base64.encode(bytes))
        case .timestamp(let time): return try self.string(time.text)
        case .duration(let duration): return try self.string(duration.text)
        case .list(let elements):
            var values: [JSONValue] = []
            for element in elements { values.append(try self.json(element, type: type, depth: depth + 1)) }
            return .array(values)
        case .map(let map): return try self.object(map, depth: depth) { _ in type }
        case .object(let record as CELRecord):
            if let type, type != record.typeName {
                throw PolicyPatch.PatchError(
                    text: "type mismatch: unexpected type name \"\(record.typeName)\", expected \"\(type)\", which "
                        + "matches field name path from root Object type"
                )
            }
            let isOperation = record.typeName == PolicyPatch.operationType.name
            return try self.object(record.fields, depth: depth) { isOperation ? nil : "\(record.typeName).\($0)" }
        default:
            throw PolicyPatch.PatchError(text: "the patch has a value of type \(value.typeName) that JSON cannot hold")
        }
    }

    private mutating func object(_ map: CELMap, depth: Int, type: (String) -> String?) throws(PolicyPatch.PatchError)
        -> JSONValue
    {
        var members: [(String, JSONValue)] = []
        for key in map.keys {
            guard case .string(let name) = key, let value = map[key: key] else {
                throw PolicyPatch.PatchError(text: "the patch has a map whose keys are not strings")
            }
            try self.spend(name.utf8.count)
            members.append((name, try self.json(value, type: type(name), depth: depth + 1)))
        }
        return .object(JSONObject(members))
    }

    private mutating func string(_ text: String) throws(PolicyPatch.PatchError) -> JSONValue {
        try self.spend(text.utf8.count)
        return .string(text)
    }

    private mutating func spend(_ bytes: Int) throws(PolicyPatch.PatchError) {
        self.bytesLeft -= bytes
        guard self.bytesLeft >= 0 else {
            throw PolicyPatch.PatchError(text: "the patch is larger than \(Patch.copiedBytesMax) bytes")
        }
    }
}
