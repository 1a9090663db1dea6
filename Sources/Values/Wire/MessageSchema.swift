internal import CMessages
internal import CProtobufC
internal import Glibc

/// The declaration of one message: its fields, and the rules that generic code works by.
///
/// A schema is a pointer into constant tables that are part of the program (Generated/Messages/schema.c), so it costs
/// nothing to copy, compare and keep.
// SAFETY: the tables are immutable and live as long as the program.
public struct MessageSchema: @unchecked Sendable {
    let table: UnsafePointer<martlet_message>

    /// - Parameter tableIndex: the index in the schema table, which generated code knows. This is not inlined, so that
    ///   generated code holds no copies of it.
    @inline(never) package init(tableIndex: Int) {
        precondition(tableIndex < Int(martlet_message_count()), "generated views and schema table must be of one make")
        self.table = martlet_message_at(UInt32(tableIndex))
    }

    init(table: UnsafePointer<martlet_message>) {
        self.table = table
    }

    /// Creates the schema of a row in the table of RPCMessages.
    package init(row: UnsafeRawPointer) {
        self.table = row.assumingMemoryBound(to: martlet_message.self)
    }

    /// The index of a Kubernetes message in `all`.
    package var tableIndex: Int { self.table - martlet_message_at(0) }

    /// Every message of the Kubernetes API.
    package static var all: [MessageSchema] {
        (0..<Int(martlet_message_count())).map(MessageSchema.init(tableIndex:))
    }

    /// The full protobuf name: "k8s.io.api.core.v1.Pod".
    package var name: String { String(cString: self.table.pointee.name) }
    /// The name without its package: "Pod". Of kinds, this is the kind.
    package var shortName: String { String(cString: self.table.pointee.short_name) }
    /// The API group of a kind ("" is core); nil if the message is not a kind.
    package var group: String? { self.isKind ? optionalString(self.table.pointee.group) ?? "" : nil }
    package var version: String? { optionalString(self.table.pointee.version) }
    /// The message is a kind: its JSON begins with `kind` and `apiVersion`.
    package var isKind: Bool { self.table.pointee.type_meta != 0 }
    /// The type of the kind's `metadata`: "object", "list" or nil.
    package var metadata: String? { optionalString(self.table.pointee.metadata) }
    /// The message's custom JSON form, if that is not an object of its fields (facts: `json_form`).
    package var jsonForm: String? { optionalString(self.table.pointee.json_form) }
    /// True if there is a `jsonForm`.
    package var hasJSONForm: Bool { self.table.pointee.json_form != nil }
    /// True for a timestamp message, whose seconds field is present even at the epoch and absent only if it is unset.
    var isTime: Bool { self.table.pointee.json_form.map { strncmp($0, "string:rfc3339", 14) == 0 } ?? false }
    package var mapType: String? { optionalString(self.table.pointee.map_type) }
    /// The definition's name in OpenAPI: "io.k8s.api.core.v1.Pod".
    package var openAPIName: String? { optionalString(self.table.pointee.openapi) }
    /// The message's description: its comment in Protos/. Only messages with an OpenAPI name have one.
    package var documentation: String? { optionalString(self.table.pointee.description) }

    /// The fields by ascending number.
    package var fields: FieldList { FieldList(message: self, isInJSONOrder: false) }

    /// The fields in the order of JSON output.
    package var fieldsInJSONOrder: FieldList { FieldList(message: self, isInJSONOrder: true) }

    package func field(number: Int) -> FieldSchema? {
        self.index(ofField: UInt32(truncatingIfNeeded: number)).map { self.fields[$0] }
    }

    /// The field with a JSON name; fields of inline messages are not looked into.
    package func field(json: String) -> FieldSchema? {
        var json = json
        return json.withUTF8 { self.field(json: $0, searchesInline: false) }
    }

    /// The field that holds a member of the message's JSON, which may be a field of an inline message.
    package func member(json: String) -> FieldSchema? {
        var json = json
        return json.withUTF8 { self.field(json: $0, searchesInline: true) }
    }

    private func field(json name: UnsafeBufferPointer<UInt8>, searchesInline: Bool) -> FieldSchema? {
        guard let start = name.baseAddress, let first = name.first else { return nil }
        for field in self.fields {
            guard let json = field.table.pointee.json, UInt8(truncatingIfNeeded: json[0]) == first else { continue }
            if strlen(json) == name.count, memcmp(json, start, name.count) == 0 { return field }
        }
        guard searchesInline else { return nil }
        for field in self.fields where field.isInline {
            if let found = field.message?.field(json: name, searchesInline: true) { return found }
        }
        return nil
    }

    /// The place of a field in the table, by binary search.
    func index(ofField number: UInt32) -> Int? {
        var low = 0
        var high = Int(self.table.pointee.field_count)
        // Most messages number their fields without gaps.
        if number > 0, number <= high, self.table.pointee.fields[Int(number) - 1].number == number {
            return Int(number) - 1
        }
        while low < high {
            let middle = (low + high) / 2
            let found = self.table.pointee.fields[middle].number
            if found == number { return middle }
            if found < number { low = middle + 1 } else { high = middle }
        }
        return nil
    }
}

extension MessageSchema: Hashable {
    public static func == (left: MessageSchema, right: MessageSchema) -> Bool { left.table == right.table }
    public func hash(into hasher: inout Hasher) { hasher.combine(self.table) }

    /// The hash that `Dictionary` and `Set` use. Walks over an object look up a plan for each message in it, and no
    /// client can choose these keys, so that SipHash would be wasted on them.
    public func _rawHashValue(seed: Int) -> Int {
        ((Int(bitPattern: self.table) ^ seed) &* 0x1E37_79B9_7F4A_7C15) >> 32
    }
}

extension MessageSchema: CustomStringConvertible {
    public var description: String { self.name }
}

/// The fields of a message, by ascending number or in the order of its JSON.
package struct FieldList: RandomAccessCollection, Sendable {
    /// Other modules would run the standard library's iterator unspecialized.
    package struct Iterator: IteratorProtocol {
        let fields: FieldList
        var position = 0

        package mutating func next() -> FieldSchema? {
            guard self.position < self.fields.endIndex else { return nil }
            self.position += 1
            return self.fields[self.position - 1]
        }
    }

    let message: MessageSchema
    let isInJSONOrder: Bool

    package func makeIterator() -> Iterator { Iterator(fields: self) }

    package var startIndex: Int { 0 }
    package var endIndex: Int { Int(self.message.table.pointee.field_count) }

    package subscript(position: Int) -> FieldSchema {
        precondition(position >= 0 && position < self.endIndex, "a field index must be below the field count")
        let place = self.isInJSONOrder ? Int(self.message.table.pointee.json_order[position]) : position
        return FieldSchema(table: self.message.table.pointee.fields + place)
    }
}

func optionalString(_ raw: UnsafePointer<CChar>?) -> String? {
    raw.map { String(cString: $0) }
}

extension MessageSchema {
    /// True if the table and libprotobuf-c's descriptor list the same fields in the same order, which readers rely on.
    package var agreesWithDescriptor: Bool {
        let descriptor = self.table.pointee.descriptor.pointee
        guard Int(descriptor.n_fields) == self.fields.count else { return false }
        return self.fields.indices.allSatisfy { descriptor.fields[$0].id == UInt32(self.fields[$0].number) }
    }
}
