package import Documents
internal import KubernetesAPI
internal import Wire

/// Scans the compact JSON text of a stored object without parsing it. Whatever it does not understand makes it give up,
/// so that the caller can parse the text instead.
package struct StoredJSON {
    private static let depthMax = 64
    private static let typeMembers = ["apiVersion", "kind", "metadata"]

    /// Valid only during the static function that made the scanner.
    private let text: UnsafeBufferPointer<UInt8>
    private var position = 0
    /// The place at which `resourceVersion` belongs among the sorted members of the metadata.
    private var versionOffset: Int?

    private init(_ text: UnsafeBufferPointer<UInt8>) { self.text = text }

    /// Parses only the value at a path of member names.
    /// - Returns: `.null` if there is no such member; nil if the text is not compact JSON.
    package static func value(at path: [String], in text: [UInt8]) -> JSONValue? {
        Self.member(at: path, in: text).map { $0 ?? .null }
    }

    /// Like `value(at:in:)`, but a missing member is `.some(nil)`.
    static func member(at path: [String], in text: [UInt8]) -> JSONValue?? {
        text.withUnsafeBufferPointer { text -> JSONValue?? in
            var scanner = Self(text)
            for name in path {
                guard let isFound = scanner.enter(name) else { return nil }
                guard isFound else { return .some(.none) }
            }
            let start = scanner.position
            guard scanner.skipValue() else { return nil }
            guard let value = try? JSONParser.parse(Array(scanner.bytes(start..<scanner.position))) else { return nil }
            return .some(.some(value))
        }
    }

    /// The text of a custom resource's metadata, with its members in the order that built-in kinds have. That undoes
    /// the sorting with which it was stored.
    static func metadataText(of text: [UInt8]) -> [UInt8]? {
        text.withUnsafeBufferPointer { text -> [UInt8]? in
            var scanner = Self(text)
            var result = [UInt8]()
            result.reserveCapacity(text.count)
            guard scanner.enter("metadata") == true, scanner.copy(MetaV1.ObjectMeta.schema, to: &result) else {
                return nil
            }
            return result
        }
    }

    /// Copies a message, or a list of them, with the members in the order of the schema.
    private mutating func copy(_ schema: MessageSchema, isList: Bool = false, to result: inout [UInt8]) -> Bool {
        if isList {
            guard self.take("[") else { return false }
            repeat {
                result.append(self.text[self.position - 1])
                guard self.copy(schema, to: &result) else { return false }
            } while self.take(",")
            result.append(UInt8(ascii: "]"))
            return self.take("]")
        }
        guard self.take("{") else { return false }
        var members: [(key: Range<Int>, end: Int)] = []
        members.reserveCapacity(16)
        repeat {
            guard let key = self.string()?.content, self.take(":"), self.next != UInt8(ascii: "n"), self.skipValue()
            else { return false }
            members.append((key, self.position))
        } while self.take(",")
        var copied = 0
        for field in schema.fieldsInJSONOrder {
            let name = field.jsonBytes
            let found = members.first { $0.key.count == name.count && self.bytes($0.key).elementsEqual(name) }
            guard let (key, end) = found else { continue }
            result.append(copied == 0 ? UInt8(ascii: "{") : UInt8(ascii: ","))
            copied += 1
            var value = self
            value.position = key.upperBound + 2
            result += self.bytes(key.lowerBound - 1..<value.position)
            if value.next == UInt8(ascii: "["), let element = field.message {
                guard value.copy(element, isList: true, to: &result) else { return false }
            } else {
                result += self.bytes(value.position..<end)
            }
        }
        result.append(UInt8(ascii: "}"))
        return copied == members.count && self.take("}")
    }

    /// Inserts the resource version into an object that parsing, pruning, defaulting and writing with sorted members
    /// would leave as it is.
    /// - Returns: nil if they might change it.
    static func unchanged(_ text: [UInt8], by schema: StructuralSchema, resourceVersion: Int64) -> [UInt8]? {
        text.withUnsafeBufferPointer { text -> [UInt8]? in
            var scanner = Self(text)
            guard scanner.checkObject(schema, depth: 0), let offset = scanner.versionOffset else { return nil }
            let end = scanner.position
            _ = scanner.take("\n")
            guard scanner.position == text.count else { return nil }
            var result: [UInt8] = []
            result.reserveCapacity(end + 48)
            result += scanner.bytes(0..<offset)
            result += #""resourceVersion":"\#(resourceVersion)","#.utf8
            result += scanner.bytes(offset..<end)
            return result
        }
    }

    // MARK: Tokens

    private var next: UInt8 { self.position < self.text.count ? self.text[self.position] : 0 }

    private func bytes(_ range: Range<Int>) -> UnsafeBufferPointer<UInt8> {
        UnsafeBufferPointer(rebasing: self.text[range])
    }

    @inline(__always)
    private mutating func take(_ mark: Unicode.Scalar) -> Bool {
        guard self.next == UInt8(ascii: mark) else { return false }
        self.position += 1
        return true
    }

    /// Passes a string. It is usual if it has only ASCII, escaped in ways that `JSONWriter` is known to repeat.
    private mutating func string() -> (content: Range<Int>, isUsual: Bool)? {
        guard self.take("\"") else { return nil }
        let text = self.text
        let start = self.position
        var index = start
        var isUsual = true
        while index < text.count {
            switch text[index] {
            case UInt8(ascii: "\""):
                self.position = index + 1
                return (start..<index, isUsual)
            case UInt8(ascii: "\\"):
                index += 1
                guard index < text.count else { return nil }
                if text[index] != UInt8(ascii: "\""), text[index] != UInt8(ascii: "n") { isUsual = false }
            case UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "&"): isUsual = false
            case let byte: if byte < 0x20 || byte >= 0x80 { isUsual = false }
            }
            index += 1
        }
        return nil
    }

    /// Moves to the comma or bracket after a value.
    private mutating func skipValue() -> Bool {
        var depth = 0
        while self.position < self.text.count {
            switch self.next {
            case UInt8(ascii: "\""):
                guard self.string() != nil else { return false }
                continue
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                if depth == 0 { return true }
                depth -= 1
            case UInt8(ascii: ","): if depth == 0 { return true }
            default: break
            }
            self.position += 1
        }
        return false
    }

    /// Moves from the start of an object to the value of a member; false if it has none of that name.
    private mutating func enter(_ name: String) -> Bool? {
        guard self.take("{") else { return nil }
        if self.take("}") { return false }
        repeat {
            guard let key = self.string(), key.isUsual, self.take(":") else { return nil }
            if self.bytes(key.content).elementsEqual(name.utf8) { return true }
            guard self.skipValue() else { return nil }
        } while self.take(",")
        return self.take("}") ? false : nil
    }

    // MARK: Checks

    /// - Parameter schema: nil where nothing is pruned or defaulted.
    private mutating func checkValue(_ schema: StructuralSchema?, depth: Int) -> Bool {
        guard depth < Self.depthMax else { return false }
        let start = self.position
        switch self.next {
        case UInt8(ascii: "{"): return self.checkObject(schema, depth: depth)
        case UInt8(ascii: "["):
            if let schema, schema.items == nil, !schema.keepsUnknown { return false }
            self.position += 1
            if self.take("]") { return true }
            repeat {
                guard self.checkValue(schema?.items, depth: depth + 1) else { return false }
            } while self.take(",")
            return self.take("]")
        case UInt8(ascii: "\""):
            guard let string = self.string() else { return false }
            if string.isUsual { return true }
        default:
            guard self.skipValue() else { return false }
            let token = self.bytes(start..<self.position)
            if Self.isSmallInteger(token) { return true }
            if token.elementsEqual("true".utf8) || token.elementsEqual("false".utf8) { return true }
            if token.elementsEqual("null".utf8) { return schema?.isNullable ?? true }
        }
        let token = Array(self.bytes(start..<self.position))
        return (try? JSONParser.parse(token))?.encoded == token
    }

    private static func isSmallInteger(_ token: UnsafeBufferPointer<UInt8>) -> Bool {
        let zero = UInt8(ascii: "0")
        return (1...15).contains(token.count) && (token.count == 1 || token[0] != zero)
            && token.allSatisfy { $0 &- zero < 10 }
    }

    private mutating func checkObject(_ schema: StructuralSchema?, depth: Int, isMetadata: Bool = false) -> Bool {
        guard self.take("{"), schema?.isEmbedded != true else { return false }
        var missingDefaults = schema?.defaulted.count ?? 0
        if self.take("}") { return missingDefaults == 0 }
        var previous: Range<Int>?
        repeat {
            guard let (key, isUsual) = self.string(), isUsual, self.take(":") else { return false }
            if let previous, !self.precedes(previous, key) { return false }
            previous = key
            let bytes = self.bytes(key)
            if isMetadata, self.versionOffset == nil, !bytes.lexicographicallyPrecedes("resourceVersion".utf8) {
                guard bytes.elementsEqual("uid".utf8) else { return false }
                self.versionOffset = key.lowerBound - 1
            }
            guard let schema else {
                guard self.checkValue(nil, depth: depth + 1) else { return false }
                continue
            }
            guard !bytes.contains(UInt8(ascii: "\\")) else { return false }
            let name = String(decoding: bytes, as: UTF8.self)
            let member = schema.member(name)
            if let member, member.standardBytes > 0, schema.declares(name) { missingDefaults -= 1 }
            let isKept = isMetadata || depth == 0 && Self.typeMembers.contains(name)
            guard member != nil || isKept || schema.keepsUnknown && schema.additional == nil else { return false }
            let isUnchanged =
                depth == 0 && name == "metadata"
                ? self.checkObject(member, depth: 1, isMetadata: true) : self.checkValue(member, depth: depth + 1)
            guard isUnchanged else { return false }
        } while self.take(",")
        return self.take("}") && missingDefaults == 0
    }

    /// Compares two usual strings by their unescaped bytes.
    private func precedes(_ left: Range<Int>, _ right: Range<Int>) -> Bool {
        func unescaped(at index: inout Int) -> UInt8 {
            defer { index += 1 }
            guard self.text[index] == UInt8(ascii: "\\") else { return self.text[index] }
            index += 1
            return self.text[index] == UInt8(ascii: "n") ? UInt8(ascii: "\n") : self.text[index]
        }
        var first = left.lowerBound
        var second = right.lowerBound
        while first < left.upperBound, second < right.upperBound {
            let one = unescaped(at: &first)
            let other = unescaped(at: &second)
            if one != other { return one < other }
        }
        return second < right.upperBound
    }
}

extension CustomKind {
    /// Returns the same as `text(ofStored:apiVersion:resourceVersion:)` without parsing the object; nil if reading it
    /// might convert, prune or default anything.
    /// - Parameter apiVersion: the group and the version of this kind.
    package func unchangedText(ofStored text: [UInt8], apiVersion: String, resourceVersion: Int64) -> [UInt8]? {
        guard StoredJSON.value(at: ["apiVersion"], in: text)?.string == apiVersion else { return nil }
        return StoredJSON.unchanged(text, by: self.schema, resourceVersion: resourceVersion)
    }
}
