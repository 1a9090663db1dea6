internal import Documents
internal import KubernetesAPI

/// An OpenAPI document whose custom kinds are described one at a time while it is written. As values, their schemas
/// take many times the memory of their text.
struct OpenAPIDocument {
    /// The depth of the members that describe kinds: `components.schemas.NAME` in version 3.
    private static let kindDepthMax = 3

    /// The document, with null in place of each custom kind.
    var outline: JSONValue
    /// The custom kinds by the names under which they are described.
    let custom: [String: ResourceDefinition]
    let schemas: OpenAPISchemas

    /// Returns the value of a member of `outline`, in which a custom kind's description has taken its place.
    func value(of member: JSONObject.Member) -> JSONValue {
        guard case .null = member.value, let definition = self.custom[member.key] else { return member.value }
        return CustomOpenAPI(schemas: self.schemas).object(of: definition)
    }

    /// Passes the document as JSON to `write`, in pieces.
    func writeJSON(to write: ([UInt8]) -> Void) { self.writeJSON(self.outline, depth: 0, to: write) }

    private func writeJSON(_ value: JSONValue, depth: Int, to write: ([UInt8]) -> Void) {
        guard depth < Self.kindDepthMax, let object = value.object, !object.isEmpty else { return write(value.encoded) }
        for (index, member) in object.enumerated() {
            let separator = UInt8(ascii: index == 0 ? "{" : ",")
            write([separator] + JSONValue.string(member.key).encoded + [UInt8(ascii: ":")])
            self.writeJSON(self.value(of: member), depth: depth + 1, to: write)
        }
        write([UInt8(ascii: "}")])
    }
}
