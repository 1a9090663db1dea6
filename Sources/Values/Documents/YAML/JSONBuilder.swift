/// Converts YAML nodes to JSON, and keeps count of how much aliases expand to.
struct JSONBuilder {
    /// An anchor's value, and the values, text and further levels that each alias of it adds.
    private struct Anchored {
        var value: JSONValue
        var count: Int
        var textBytes: Int
        var height: Int
    }

    /// The messages for duplicate mapping keys: `line 4: key "a" already set in map`.
    private(set) var duplicates: [String] = []
    private let duplicatesMax: Int
    private let resolvesScalars: Bool
    private var anchors: [String: Anchored] = [:]
    private var values = 0
    /// The bytes of all scalars so far, and of those among them that aliases added.
    private var textBytes = (all: 0, aliased: 0)
    /// The greatest depth since the innermost open anchor began.
    private var deepest = 0

    init(duplicatesMax: Int = 0, resolvesScalars: Bool = true) {
        self.duplicatesMax = duplicatesMax
        self.resolvesScalars = resolvesScalars
    }

    mutating func documents(_ bytes: [UInt8]) throws(YAMLError) -> [JSONValue] {
        guard String(validating: bytes, as: UTF8.self) != nil else {
            throw YAMLError(code: .syntax, message: "yaml: invalid UTF-8")
        }
        let parser = try YAMLParser(bytes)
        var documents: [JSONValue] = []
        while let root = try parser.nextDocument() { documents.append(try self.value(root, depth: 1)) }
        return documents
    }

    private mutating func value(_ node: YAMLNode, depth: Int) throws(YAMLError) -> JSONValue {
        guard let anchor = node.anchor else { return try self.content(of: node, depth: depth) }
        let before = (values: self.values, textBytes: self.textBytes.all, deepest: self.deepest)
        self.deepest = depth
        let value = try self.content(of: node, depth: depth)
        self.anchors[anchor] = Anchored(
            value: value,
            count: self.values - before.values,
            textBytes: self.textBytes.all - before.textBytes,
            height: self.deepest - depth
        )
        self.deepest = max(self.deepest, before.deepest)
        return value
    }

    private mutating func content(of node: YAMLNode, depth: Int) throws(YAMLError) -> JSONValue {
        try self.count(values: 1, depth: depth)
        switch node.content {
        case .scalar(let text, let isPlain, let tag):
            self.textBytes.all += text.utf8.count
            let value = try YAMLScalar.value(text, isPlain: isPlain, tag: tag)
            return self.resolvesScalars || value == .null ? value : .string(text)
        case .sequence(let nodes):
            var elements: [JSONValue] = []
            for node in nodes { elements.append(try self.value(node, depth: depth + 1)) }
            return .array(elements)
        case .mapping(let pairs): return .object(try self.object(pairs, depth: depth + 1))
        case .alias(let name):
            guard let anchored = self.anchors[name] else {
                throw YAMLError(code: .syntax, message: "yaml: line \(node.line): found undefined alias")
            }
            self.textBytes.all += anchored.textBytes
            self.textBytes.aliased += anchored.textBytes
            try self.count(values: anchored.count - 1, depth: depth + anchored.height)
            return anchored.value
        }
    }

    private mutating func count(values: Int, depth: Int) throws(YAMLError) {
        self.values += values
        self.deepest = max(self.deepest, depth)
        guard self.values <= YAMLReader.valuesMax, self.textBytes.aliased <= YAMLReader.aliasedBytesMax else {
            throw YAMLError(code: .excessiveAliasing, message: "yaml: document contains excessive aliasing")
        }
        guard depth <= JSONParser.depthMax else { throw .tooDeep }
    }

    private mutating func object(
        _ pairs: [(key: YAMLNode, value: YAMLNode)],
        depth: Int
    ) throws(YAMLError) -> JSONObject {
        var object = JSONObject()
        var keyLines: [JSONValue: Int] = [:]
        for pair in pairs {
            if case .scalar("<<", isPlain: true, tag: _) = pair.key.content {
                try Self.merge(self.value(pair.value, depth: depth), into: &object)
                continue
            }
            let key = try self.value(pair.key, depth: depth)
            let name = try Self.name(of: key)
            object[name] = try self.value(pair.value, depth: depth)
            guard let earlier = keyLines.updateValue(pair.key.line, forKey: key) else { continue }
            let problem = "key \(GoSyntax.quoted(name)) already set in map"
            guard self.duplicates.count < self.duplicatesMax else {
                let message = YAMLReader.unmarshalErrors(["line \(earlier): \(problem)"])
                throw YAMLError(code: .duplicateKey, message: message)
            }
            self.duplicates.append("line \(pair.value.line): \(problem)")
        }
        return object
    }

    /// Applies a merge key (`<<: *base`). The object's own members take precedence.
    private static func merge(_ value: JSONValue, into object: inout JSONObject) throws(YAMLError) {
        guard value.object != nil || value.array != nil else {
            throw YAMLError(code: .syntax, message: "yaml: map merge requires map or sequence of maps as the value")
        }
        for case .object(let merged) in value.array ?? [value] {
            for member in merged where object.place(of: member.key) == nil { object[member.key] = member.value }
        }
    }

    private static func name(of key: JSONValue) throws(YAMLError) -> String {
        switch key {
        case .string(let text): return text
        case .integer, .bool, .double, .null: return key.text
        case .array, .object: throw YAMLError(code: .unsupported, message: "yaml: a map key must be a scalar")
        }
    }
}
