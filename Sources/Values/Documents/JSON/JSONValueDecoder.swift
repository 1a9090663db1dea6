/// Decodes a parsed document as Go's `encoding/json` does, which finds a field's key in any case of its letters.
///
/// It is for documents that are no API objects, and that other programs have written for Go's decoder, such as the
/// parts of an image. A field that is there in several spellings is refused, because a scanner might judge an image
/// by another value than the one that it runs with.
package struct JSONValueDecoder: Decoder {
    package let codingPath: [any CodingKey]
    package var userInfo: [CodingUserInfoKey: Any] { [:] }
    private let value: JSONValue

    /// Decodes JSON text.
    /// - Throws: `JSONError` if it is no JSON, and `DecodingError` if it does not fit the type.
    package static func decode<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8]) throws -> Value {
        try Self(codingPath: [], value: JSONParser.parse(bytes)).decode(type)
    }

    package func container<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<Key> {
        guard let object = self.value.object else { throw self.mismatch([String: JSONValue].self) }
        return KeyedDecodingContainer(Members(codingPath: self.codingPath, object: object))
    }

    package func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
        guard let elements = self.value.array else { throw self.mismatch([JSONValue].self) }
        return Elements(codingPath: self.codingPath, elements: elements)
    }

    package func singleValueContainer() -> any SingleValueDecodingContainer { self }

    private func mismatch(_ type: Any.Type) -> DecodingError {
        let text = "expected \(type), but found \(self.value.kindName)"
        return .typeMismatch(type, .init(codingPath: self.codingPath, debugDescription: text))
    }

    private func require<Value>(_ value: Value?) throws -> Value {
        guard let value else { throw self.mismatch(Value.self) }
        return value
    }
}

extension JSONValueDecoder: SingleValueDecodingContainer {
    package func decodeNil() -> Bool { self.value.isNull }

    // This one method also serves the protocol's requirements for numbers, strings and Booleans.
    package func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
        switch type {
        case is JSONValue.Type: return try self.require(self.value as? Value)
        case is String.Type: return try self.require(self.value.string as? Value)
        case is Bool.Type: return try self.require(self.value.bool as? Value)
        case let integer as any FixedWidthInteger.Type:
            return try self.require(self.value.integer.flatMap { integer.init(exactly: $0) } as? Value)
        case let real as any BinaryFloatingPoint.Type:
            if case .double(let number) = self.value { return try self.require(real.init(number) as? Value) }
            return try self.require(self.value.integer.map { real.init(Double($0)) } as? Value)
        default: return try Value(from: self)
        }
    }
}

extension JSONValueDecoder {
    private struct Members<Key: CodingKey>: KeyedDecodingContainerProtocol {
        let codingPath: [any CodingKey]
        let object: JSONObject

        var allKeys: [Key] { self.object.keys.compactMap(Key.init(stringValue:)) }

        func contains(_ key: Key) -> Bool { !self.values(of: key).isEmpty }
        func decodeNil(forKey key: Key) throws -> Bool { try self.decoder(for: key).decodeNil() }
        func superDecoder() -> any Decoder {
            JSONValueDecoder(codingPath: self.codingPath, value: .object(self.object))
        }
        func superDecoder(forKey key: Key) throws -> any Decoder { try self.decoder(for: key) }

        func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
            try self.decoder(for: key).decode(type)
        }

        func nestedContainer<Inner: CodingKey>(keyedBy type: Inner.Type, forKey key: Key) throws
            -> KeyedDecodingContainer<Inner>
        {
            try self.decoder(for: key).container(keyedBy: type)
        }

        func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
            try self.decoder(for: key).unkeyedContainer()
        }

        /// The values of a field in all its spellings. A dictionary, whose key type takes any text, is case-sensitive.
        private func values(of key: Key) -> [JSONValue] {
            guard Key(stringValue: "") == nil else { return self.object[key.stringValue].map { [$0] } ?? [] }
            return self.object.members.filter { $0.key.isSpelling(of: key.stringValue) }.map(\.value)
        }

        private func decoder(for key: Key) throws -> JSONValueDecoder {
            let values = self.values(of: key)
            guard values.count <= 1 else {
                let text = "\(key.stringValue) is there in several spellings"
                throw DecodingError.dataCorrupted(.init(codingPath: self.codingPath, debugDescription: text))
            }
            guard let value = values.first else {
                let text = "\(key.stringValue) is missing"
                throw DecodingError.keyNotFound(key, .init(codingPath: self.codingPath, debugDescription: text))
            }
            return JSONValueDecoder(codingPath: self.codingPath + [key], value: value)
        }
    }

    private struct Elements: UnkeyedDecodingContainer {
        let codingPath: [any CodingKey]
        let elements: [JSONValue]
        var currentIndex = 0

        var count: Int? { self.elements.count }
        var isAtEnd: Bool { self.currentIndex == self.elements.count }

        mutating func decode<Value: Decodable>(_ type: Value.Type) throws -> Value { try self.next().decode(type) }
        mutating func superDecoder() throws -> any Decoder { try self.next() }

        mutating func decodeNil() -> Bool {
            guard !self.isAtEnd, self.elements[self.currentIndex].isNull else { return false }
            self.currentIndex += 1
            return true
        }

        mutating func nestedContainer<Inner: CodingKey>(keyedBy type: Inner.Type) throws
            -> KeyedDecodingContainer<Inner>
        {
            try self.next().container(keyedBy: type)
        }

        mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer {
            try self.next().unkeyedContainer()
        }

        private mutating func next() throws -> JSONValueDecoder {
            guard !self.isAtEnd else {
                let context = DecodingError.Context(
                    codingPath: self.codingPath,
                    debugDescription: "the array has ended"
                )
                throw DecodingError.valueNotFound(JSONValue.self, context)
            }
            self.currentIndex += 1
            return JSONValueDecoder(codingPath: self.codingPath, value: self.elements[self.currentIndex - 1])
        }
    }
}

extension JSONValue {
    /// The member that Go's decoder takes for a field: the last that is not null, in any case of its letters.
    package subscript(folded name: String) -> JSONValue? {
        self.object?.members.last { !$0.value.isNull && $0.key.isSpelling(of: name) }?.value
    }
}

extension String {
    /// True if Go's decoder takes this key for a field, whose name is ASCII.
    fileprivate func isSpelling(of name: String) -> Bool {
        func folded(_ scalar: Unicode.Scalar) -> UInt32 {
            switch scalar {
            case "A"..."Z": scalar.value | 0x20
            // Unicode folds only the long s and the Kelvin sign to ASCII letters.
            case "\u{17F}": UInt32(UInt8(ascii: "s"))
            case "\u{212A}": UInt32(UInt8(ascii: "k"))
            default: scalar.value
            }
        }
        return self.unicodeScalars.elementsEqual(name.unicodeScalars) { folded($0) == folded($1) }
    }
}
