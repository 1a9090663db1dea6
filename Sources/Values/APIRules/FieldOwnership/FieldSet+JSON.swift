package import Documents

extension FieldSet {
    /// The set as `fieldsV1` holds it: members are `{}`, `.` marks a node that is in the set and has others below.
    package func json() -> [UInt8] {
        var writer = JSONWriter(reserving: 512)
        var key: [UInt8] = []
        key.reserveCapacity(64)
        self.write(to: &writer, isMember: false, key: &key)
        return writer.bytes
    }

    /// - Parameter key: a buffer in which each name is put together.
    private func write(to writer: inout JSONWriter, isMember: Bool, key: inout [UInt8]) {
        writer.raw("{" as StaticString)
        var isFirst = true
        if isMember, !self.isEmpty {
            writer.raw(#"".":{}"# as StaticString)
            isFirst = false
        }
        for node in self.nodes {
            if !isFirst { writer.raw("," as StaticString) }
            isFirst = false
            key.removeAll(keepingCapacity: true)
            node.element.appendKey(to: &key)
            key.withUnsafeBufferPointer { writer.string(utf8: $0) }
            writer.raw(":" as StaticString)
            node.children.write(to: &writer, isMember: node.isMember, key: &key)
        }
        writer.raw("}" as StaticString)
    }

    /// Decodes what `json()` writes, with members in any order.
    /// - Throws: `JSONError` if the text is not JSON or has a name that is not a path element.
    package init(json bytes: [UInt8]) throws(JSONError) {
        try self.init(JSONParser.parse(bytes))
    }

    private init(_ value: JSONValue) throws(JSONError) {
        guard case .object(let object) = value else {
            throw JSONError(code: .type, message: "fieldsV1: expected an object, found \(value.kindName)")
        }
        var nodes: [Node] = []
        if !object.isEmpty { nodes.reserveCapacity(object.count) }
        for member in object where member.key != "." {
            let element = try FieldPathElement(key: member.key)
            let children = try FieldSet(member.value)
            // A node without children can only mean that its path is in the set.
            let isMember = children.isEmpty || member.value["."] != nil
            nodes.append(Node(element, isMember: isMember, children: children))
        }
        self.init(nodes)
    }
}

extension FieldPathElement {
    /// Appends the name of the element in `fieldsV1`.
    fileprivate func appendKey(to bytes: inout [UInt8]) {
        switch self {
        case .member(var name):
            bytes.append(UInt8(ascii: "f"))
            bytes.append(UInt8(ascii: ":"))
            name.withUTF8 { bytes.append(contentsOf: $0) }
        case .keyed(let keys):
            var object = JSONObject()
            for key in keys { object[key.name] = key.value }
            bytes.append(UInt8(ascii: "k"))
            bytes.append(UInt8(ascii: ":"))
            bytes += JSONValue.object(object).encoded
        case .value(let value): bytes += ("v:" + value.text).utf8
        case .index(let index): bytes += "i:\(index)".utf8
        }
    }

    fileprivate init(key: String) throws(JSONError) {
        var copy = key
        let (letter, text) = copy.withUTF8 { bytes -> (UInt8, String) in
            guard bytes.count >= 2, bytes[1] == UInt8(ascii: ":") else { return (0, "") }
            return (bytes[0], String(decoding: UnsafeBufferPointer(rebasing: bytes[2...]), as: UTF8.self))
        }
        switch letter {
        case UInt8(ascii: "f"): self = .member(text)
        case UInt8(ascii: "v"): self = .value(try JSONParser.parse(text))
        case UInt8(ascii: "i"):
            guard let index = Int(text) else { throw Self.unknown(key) }
            self = .index(index)
        case UInt8(ascii: "k"):
            guard case .object(let object) = try JSONParser.parse(text) else { throw Self.unknown(key) }
            self = .keyed(object.membersByName.map { Key(name: $0.key, value: $0.value) })
        default: throw Self.unknown(key)
        }
    }

    private static func unknown(_ key: String) -> JSONError {
        JSONError(code: .type, message: "fieldsV1: \(JSONValue.string(key).text) is no path element")
    }
}
