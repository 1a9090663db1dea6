package import Documents
internal import KubernetesAPI
package import Wire

extension TypedMessage {
    /// Reads JSON as a generated type, and leaves out the values that do not fit their fields. Files and other
    /// servers may hold anything, and one odd field must not hide the rest of an object.
    package init(viewing json: JSONValue) {
        func decode(_ value: JSONValue) -> Message? {
            var decoder = MessageJSONDecoder()
            return try? decoder.decode(value, as: Self.schema)
        }
        let message = decode(json) ?? decode(json.pruned { decode($0) != nil })
        self.init(underlying: message ?? Message(Self.schema))
    }
}

extension JSONValue {
    /// The time at a path, in seconds since the epoch.
    package func time(_ path: String) -> Int64? { TimeText.decode(self.text(path))?.seconds }

    /// Changes the value through a generated type. The fields that the type cannot read stay as they are.
    package mutating func edit<View: TypedMessage>(as type: View.Type, _ change: (inout View) throws -> Void) rethrows {
        var view = View(viewing: self)
        let known = view.underlying.jsonValue
        try change(&view)
        self = view.underlying.jsonValue.restoringFields(of: self, unknownTo: known)
    }

    /// Returns the value with null in place of the smallest parts that a test refuses.
    fileprivate func pruned(until fits: (JSONValue) -> Bool) -> JSONValue {
        guard !fits(self) else { return self }
        var rest = JSONValue.null
        if let elements = self.array {
            rest = .array(elements.map { element in element.pruned { fits([$0]) } })
        } else if let object = self.object {
            let members = object.map { member in (member.key, member.value.pruned { fits([member.key: $0]) }) }
            rest = .object(JSONObject(members))
        }
        return fits(rest) ? rest : .null
    }
}
