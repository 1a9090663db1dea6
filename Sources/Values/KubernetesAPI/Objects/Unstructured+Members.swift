extension Unstructured.Object {
    /// The members other than `apiVersion`, `kind` and `metadata`, as JSON text. Unlike `members`, it keeps canonically
    /// equivalent names apart.
    package var encodedMembers: TextMap<[UInt8]> {
        get { self.memberTexts.mapValues { [UInt8]($0) ?? [] } }
        set {
            let members = newValue.isEmpty ? nil : Value.map(newValue.mapValues { .bytes($0) })
            self.underlying[FieldNumber.Object.members] = members
        }
    }

    var memberTexts: TextMap<Value> {
        guard case .map(let members)? = self.underlying[FieldNumber.Object.members] as Value? else { return [:] }
        return members
    }

    /// A member of the object beside `apiVersion`, `kind` and `metadata`; setting nil removes it.
    package subscript(member name: String) -> JSONValue? {
        get { self.encodedMembers[name].flatMap { try? JSONParser.parse($0) } }
        set { self.encodedMembers[name] = newValue?.encodedByName }
    }

    /// Returns the value at a path of member names; nil if there is none.
    package func value(at path: [String]) -> JSONValue? {
        guard let first = path.first else { return nil }
        var value: JSONValue? = first == "metadata" ? self.metadataJSON : self[member: first]
        for name in path.dropFirst() { value = value?[name] }
        return value
    }

    /// Sets the value at a path of member names, creating the objects on the path as needed.
    package mutating func set(_ value: JSONValue, at path: [String]) {
        guard let first = path.first else { return }
        self[member: first] = Self.set(value, path.dropFirst(), in: self[member: first])
    }

    private static func set(_ value: JSONValue, _ path: ArraySlice<String>, in held: JSONValue?) -> JSONValue {
        guard let name = path.first else { return value }
        var object = held?.object ?? JSONObject()
        object[name] = Self.set(value, path.dropFirst(), in: object[name])
        return .object(object)
    }

    /// The whole object.
    package var json: JSONValue { self.json { _, text in try? JSONParser.parse(text) } }

    /// The object with the members that `value` makes of their names and texts. It returns nil to leave one out.
    package func json(members value: (String, [UInt8]) -> JSONValue?) -> JSONValue {
        var json = JSONObject()
        json["apiVersion"] = .string(self.apiVersion)
        json["kind"] = .string(self.kind)
        json["metadata"] = self.metadataJSON
        for case (let name, .bytes(let text)) in self.memberTexts { json[name] = value(name, text) }
        return JSONValue.object(json).sorted
    }

    private var metadataJSON: JSONValue { self.metadata.underlying.jsonValue }
}

extension Message {
    /// The message as a custom resource object; nil if it has any other type.
    package var unstructured: Unstructured.Object? {
        self.schema == Unstructured.Object.schema ? Unstructured.Object(underlying: self) : nil
    }

    /// The object as JSON, for code that works on any kind.
    package var jsonValue: JSONValue {
        if let object = self.unstructured { return object.json }
        return MessageJSONEncoder.value(self, withTypeMeta: true)
    }
}
