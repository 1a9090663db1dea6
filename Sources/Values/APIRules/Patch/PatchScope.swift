package import Documents
internal import KubernetesAPI
package import Wire

/// The top-level fields of an object that a merge patch or a strategic merge patch can change. The others, and the
/// managed fields, need not be converted to JSON and back.
package struct PatchScope: Sendable {
    private let patch: JSONObject

    /// Nil if the patch may change the managed fields, or fields that it does not name.
    package init?(_ patch: JSONValue) {
        guard case .object(let members) = patch,
            case .object(let metadata) = members["metadata"] ?? .object(JSONObject()),
            !(members.members + metadata.members).contains(where: { $0.key.hasPrefix("$") || $0.key == "managedFields" }
            )
        else { return nil }
        self.patch = members
    }

    /// Returns the object without what the patch cannot change.
    package func part(of object: Message) -> Message {
        var part = object
        self.copyRest(of: object, to: &part, clearing: true)
        return part
    }

    /// Gives a patched part the rest of the object back.
    package func restore(_ part: inout Message, from object: Message) {
        self.copyRest(of: object, to: &part, clearing: false)
    }

    private func copyRest(of object: Message, to part: inout Message, clearing: Bool) {
        let managedFields = ObjectMetadata.of(object).managedFields
        if !managedFields.isEmpty { ObjectMetadata.update(&part) { $0.managedFields = clearing ? [] : managedFields } }
        if let whole = object.unstructured, var custom = part.unstructured {
            var members = custom.encodedMembers
            for (name, text) in whole.encodedMembers where !self.includes(name) {
                members[name] = clearing ? nil : text
            }
            custom.encodedMembers = members
            part = custom.underlying
            return
        }
        for entry in object.setFields {
            guard let name = object.schema.field(number: Int(entry.number))?.json, !self.includes(name) else {
                continue
            }
            part[Int(entry.number)] = clearing ? Value?.none : entry.value
        }
    }

    private func includes(_ name: String) -> Bool {
        if case .some = self.patch[name] { true } else { name == "metadata" }
    }
}
