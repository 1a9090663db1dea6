internal import FoundationEssentials

/// Derives the schema of a `Decodable` type: it is a decoder that notes what it is asked for, and answers with
/// placeholders. Unlike reflection, this needs no value, and sees the names that `CodingKeys` gives.
final class SchemaProbe {
    private var result = DerivedSchema(type: "object")
    private var optionalKeys: TextSet = []
    private var path: [String] = []
    /// The types that are being decoded, by which a recursive one is noticed.
    private var enclosing: [ObjectIdentifier] = []

    /// Returns the schema of a type that may be absent or empty, so that no value of it is needed.
    func schema(of type: any Decodable.Type, at name: String?) throws(SchemaError) -> DerivedSchema {
        // A structural schema cannot refer to itself.
        if self.enclosing.contains(ObjectIdentifier(type)) { return .anyValue }
        return try self.examine(type, at: name).schema
    }

    private func examine(_ type: any Decodable.Type, at name: String?) throws(SchemaError) -> (
        schema: DerivedSchema, value: Any
    ) {
        let probe = SchemaProbe()
        probe.path = self.path + (name.map { [$0] } ?? [])
        probe.enclosing = self.enclosing + [ObjectIdentifier(type)]
        do {
            if let known = try probe.known(type) { return known }
            guard !self.enclosing.contains(ObjectIdentifier(type)) else {
                throw probe.unsupported("\(type) requires itself")
            }
            let value = try type.init(from: probe)
            // Probing has seen only one of the cases.
            guard Mirror(reflecting: value).displayStyle != .enum else {
                throw DecodingError.dataCorruptedError(in: probe, debugDescription: "an enum")
            }
            return (probe.result, value)
        } catch let error as SchemaError {
            throw error
        } catch {
            guard type is any RawRepresentable.Type else {
                throw probe.unsupported("\(type) has several forms or refuses empty values")
            }
            throw probe.failure("the cases of \(type) are unknown; make it CaseIterable")
        }
    }

    /// Returns the schema and a value of a type that is not probed; nil for any other.
    private func known(_ type: any Decodable.Type) throws -> (schema: DerivedSchema, value: Any)? {
        func text(_ format: String) -> DerivedSchema { DerivedSchema(type: "string", format: format) }
        switch type {
        case let type as any SchemaProviding.Type: return (type.openAPISchema, type.placeholder)
        case let type as any APIValue.Type: return (DerivedSchema(type.schema), type.init())
        case let type as any ProbedContainer.Type: return (try type.schema(in: self), type.empty)
        case let type as any FixedWidthInteger.Type: return Self.integer(type)
        case let type as any BinaryFloatingPoint.Type: return (DerivedSchema(type: "number"), type.zero)
        case is Decimal.Type: return (DerivedSchema(type: "number"), Decimal.zero)
        case is Bool.Type: return (DerivedSchema(type: "boolean"), false)
        case is String.Type: return (text(""), "")
        case is Date.Type: return (text("date-time"), Date.distantPast)
        case is Data.Type: return (text("byte"), Data())
        case is UUID.Type: return (text("uuid"), UUID())
        case is URL.Type: return (text("uri"), URL(filePath: "/"))
        case is JSONValue.Type: return (.anyValue, JSONValue.null)
        case is DynamicObject.Type:
            var schema = DerivedSchema.anyObject
            schema.xKubernetesEmbeddedResource = true
            return (schema, DynamicObject(apiVersion: "", kind: ""))
        case let type as any (CaseIterable & Encodable).Type: return try self.enumeration(type)
        default: return nil
        }
    }

    /// The limits keep the API server from accepting a number that the type cannot hold.
    private static func integer<Number: FixedWidthInteger>(_ type: Number.Type) -> (DerivedSchema, Any) {
        var schema = DerivedSchema(type: "integer", format: Number.max <= Int32.max ? "int32" : "int64")
        if Number.bitWidth < 64 || !Number.isSigned { schema.minimum = Double(Number.min) }
        if Number.bitWidth < 64 { schema.maximum = Double(Number.max) }
        return (schema, Number.zero)
    }

    private func enumeration(_ type: (some CaseIterable & Encodable).Type) throws -> (DerivedSchema, Any) {
        let cases = try type.allCases.map { try CodableJSON.encode($0) }
        let isText = cases.allSatisfy { $0.string != nil }
        guard let first = type.allCases.first, isText || cases.allSatisfy({ $0.integer != nil }) else {
            throw self.failure("the cases of \(type) are not strings; give it the raw type String")
        }
        return (DerivedSchema(type: isText ? "string" : "integer", enum: cases.map { .init(raw: $0.encoded) }), first)
    }

    /// Notes the type of a field, or of the whole value if there is no name, and returns a placeholder.
    private func note<Field: Decodable>(_ type: Field.Type, at name: String?) throws -> Field {
        let (schema, placeholder) = try self.examine(type, at: name)
        guard let value = placeholder as? Field else { throw self.unsupported("\(type) has no placeholder") }
        if let name {
            self.result.properties[name] = schema
            if !self.optionalKeys.contains(name), !self.result.required.contains(name) {
                self.result.required.append(name)
            }
        } else {
            self.result = schema
        }
        return value
    }

    fileprivate func failure(_ reason: String) -> SchemaError {
        SchemaError(path: self.path.joined(separator: "."), reason: reason)
    }

    private func unsupported(_ reason: String = "the type decodes from nested or unkeyed containers") -> SchemaError {
        self.failure("no schema can be derived, as \(reason); make it adopt SchemaProviding")
    }
}

extension SchemaProbe: Decoder, SingleValueDecodingContainer {
    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    func container<Key>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Fields(probe: self))
    }
    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw self.unsupported() }
    func singleValueContainer() -> any SingleValueDecodingContainer { self }
    func decodeNil() -> Bool { false }
    func decode<Field: Decodable>(_ type: Field.Type) throws -> Field { try self.note(type, at: nil) }

    private struct Fields<Key: CodingKey>: KeyedDecodingContainerProtocol {
        let probe: SchemaProbe

        var codingPath: [any CodingKey] { [] }

        /// A type that asks for the keys takes some that it does not name.
        var allKeys: [Key] {
            self.probe.result.xKubernetesPreserveUnknownFields = true
            return []
        }

        func contains(_ key: Key) -> Bool {
            self.probe.optionalKeys.insert(key.stringValue)
            return true
        }

        func decodeNil(forKey key: Key) -> Bool { false }

        func decode<Field: Decodable>(_ type: Field.Type, forKey key: Key) throws -> Field {
            try self.probe.note(type, at: key.stringValue)
        }

        func decodeIfPresent<Field: Decodable>(_ type: Field.Type, forKey key: Key) throws -> Field? {
            self.probe.result.properties[key.stringValue] = try self.probe.schema(of: type, at: key.stringValue)
            return nil
        }

        func nestedContainer<Inner>(keyedBy type: Inner.Type, forKey key: Key) throws -> KeyedDecodingContainer<Inner> {
            throw self.probe.unsupported()
        }

        func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
            throw self.probe.unsupported()
        }
        func superDecoder() throws -> any Decoder { throw self.probe.unsupported() }
        func superDecoder(forKey key: Key) throws -> any Decoder { throw self.probe.unsupported() }
    }
}

/// A generic type of the standard library, whose schema follows from that of its elements.
private protocol ProbedContainer {
    static var empty: Self { get }
    static func schema(in probe: SchemaProbe) throws -> DerivedSchema
}

extension Optional: ProbedContainer where Wrapped: Decodable {
    fileprivate static var empty: Self { nil }
    fileprivate static func schema(in probe: SchemaProbe) throws -> DerivedSchema {
        var schema = try probe.schema(of: Wrapped.self, at: nil)
        schema.nullable = true
        return schema
    }
}

extension Array: ProbedContainer where Element: Decodable {
    fileprivate static var empty: Self { [] }
    fileprivate static func schema(in probe: SchemaProbe) throws -> DerivedSchema {
        let keys = Element.self == MetaV1.Condition.self ? ["type"] : []
        return DerivedSchema.array(of: try probe.schema(of: Element.self, at: "*")).keyed(by: keys)
    }
}

extension Dictionary: ProbedContainer where Value: Decodable {
    fileprivate static var empty: Self { [:] }
    fileprivate static func schema(in probe: SchemaProbe) throws -> DerivedSchema {
        guard Key.self is any CodingKeyRepresentable.Type else {
            throw probe.failure("\(Key.self) cannot be the key of a JSON object; make it CodingKeyRepresentable")
        }
        return .map(of: try probe.schema(of: Value.self, at: "*"))
    }
}

extension Set: ProbedContainer {
    fileprivate static var empty: Self { [] }
    fileprivate static func schema(in probe: SchemaProbe) throws -> DerivedSchema {
        throw probe.failure("a Set has no fixed order, so that every write would be a change; use an array")
    }
}
