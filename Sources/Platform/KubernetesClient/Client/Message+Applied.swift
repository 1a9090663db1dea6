extension Message {
    /// The object as the body of a server-side apply. Its usual JSON shows some unset fields as zero or null, which
    /// would take them from their owners.
    package var applyConfiguration: JSONValue {
        var json = Value.message(self).keepingSetFields(of: self.jsonValue)
        json[at: "metadata.managedFields"] = .none
        json[at: "metadata.creationTimestamp"] = .none
        return json
    }
}

extension Value {
    fileprivate func keepingSetFields(of json: JSONValue) -> JSONValue {
        switch (self, json) {
        case (.message(let message), .object(var members)) where !message.schema.hasJSONForm:
            message.forEachMember { field, value in
                guard let name = field.json, let member = members[name] else { return }
                members[name] = value?.keepingSetFields(of: member)
            }
            return .object(members)
        case (.list(let values), .array(let elements)):
            return .array(zip(values, elements).map { $0.keepingSetFields(of: $1) })
        default: return json
        }
    }
}
