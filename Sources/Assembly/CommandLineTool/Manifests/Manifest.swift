internal import Documents
internal import KubernetesAPI

/// One object of a manifest file.
struct Manifest: Sendable {
    var resource: ServedResource
    /// The object as it was written.
    var json: JSONValue
    /// The file that the object came from.
    var source: String

    var name: String { self.json["metadata"]?["name"]?.string ?? "" }
    var namespace: String? { self.json["metadata"]?["namespace"]?.string.flatMap { $0.isEmpty ? nil : $0 } }

    /// - Throws: `CommandError` unless the value is an object of a kind that the server serves.
    init(_ json: JSONValue, source: String, _ served: ServedResources) throws(CommandError) {
        guard let kind = json["kind"]?.string, !kind.isEmpty else {
            throw CommandError("unable to decode \"\(source)\": Object 'Kind' is missing in '\(json.text)'")
        }
        let apiVersion = json["apiVersion"]?.string ?? ""
        guard let resource = served.resource(of: GroupVersionKind(apiVersion: apiVersion, kind: kind)) else {
            let metadata = json["metadata"]
            throw CommandError(
                "resource mapping not found for name: \"\(metadata?["name"]?.string ?? "")\" namespace: "
                    + "\"\(metadata?["namespace"]?.string ?? "")\" from \"\(source)\": no matches for kind "
                    + "\"\(kind)\" in version \"\(apiVersion)\"\nensure CRDs are installed first"
            )
        }
        self.resource = resource
        self.json = json
        self.source = source
    }

    /// The namespace to write to: the object's own, else the session's; nil for kinds without one.
    ///
    /// - Throws: `CommandError` when the flag and the object name different ones.
    func targetNamespace(_ session: Session, flag: String?) throws(CommandError) -> String? {
        guard self.resource.isNamespaced else { return nil }
        if let own = self.namespace, let flag, own != flag {
            throw CommandError(
                "the namespace from the provided object \"\(own)\" does not match the namespace \"\(flag)\". "
                    + "You must pass '--namespace=\(own)' to perform this operation."
            )
        }
        return self.namespace ?? session.namespace
    }
}
