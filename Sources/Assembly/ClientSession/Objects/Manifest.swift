package import Documents
package import KubernetesAPI
package import KubernetesClient
internal import Wire

/// An object of any kind, from a manifest file or from the server.
package struct Manifest: NamedObject, Sendable {
    /// An object and its two versions, of which null stands for none.
    package typealias Versions = (object: Manifest, sides: [JSONValue])

    /// The annotation in which kubectl, and so mctl, keeps the last applied manifest.
    package static let lastAppliedKey = "kubectl.kubernetes.io/last-applied-configuration"

    package var resource: ServedResource
    /// The whole object.
    package var json: JSONValue
    /// The file that the object came from; empty if there is none.
    package var source: String

    /// Makes an object of a known resource.
    package init(resource: ServedResource, json: JSONValue, source: String = "") {
        self.resource = resource
        self.json = json
        self.source = source
    }

    package var metadata: MetaV1.ObjectMeta { MetaV1.ObjectMeta(viewing: self.json["metadata"] ?? [:]) }
    // Searches read these three from every object of a list, so they decode nothing else.
    package var name: String { self.json.text("metadata.name") }
    package var namespace: String? { self.resource.isNamespaced ? self.json.text("metadata.namespace").nonEmpty : nil }
    package var uid: String { self.json.text("metadata.uid") }

    /// A workload as a Deployment. The other kinds have their template and their replicas in the same fields.
    package var asDeployment: AppsV1.Deployment { AppsV1.Deployment(viewing: self.json) }

    /// The conditions, in the fields that those of all kinds have.
    package var conditions: [MetaV1.Condition] {
        self.json.list("status.conditions").map(MetaV1.Condition.init(viewing:))
    }

    /// Returns the condition of a type, such as `Ready`.
    package func condition(_ type: String) -> MetaV1.Condition? { self.conditions.first { $0.type == type } }

    /// The object as its kind's type encodes it: the fields in their order, and without the empty ones that it omits.
    package func typed() throws -> Manifest {
        guard let schema = self.resource.schema else { return self }
        let message = try Message(schema, json: self.json.encoded)
        return Manifest(resource: self.resource, json: message.jsonValue, source: self.source)
    }
}

extension Manifest {
    /// Makes the manifest of an object of a built-in kind.
    package init<Object: BuiltInObject>(_ object: Object) {
        self.init(resource: ServedResource(Object.self), json: object.underlying.jsonValue)
    }

    /// - Throws: `CommandError` unless the value is an object of a kind that the server serves.
    package init(_ json: JSONValue, source: String, _ served: ServedResources) throws(CommandError) {
        guard let kind = json["kind"]?.string, !kind.isEmpty else {
            throw CommandError("unable to decode \"\(source)\": Object 'Kind' is missing in '\(json.text)'")
        }
        let apiVersion = json["apiVersion"]?.string ?? ""
        guard let resource = served.resource(of: GroupVersionKind(apiVersion: apiVersion, kind: kind)) else {
            let metadata = MetaV1.ObjectMeta(viewing: json["metadata"] ?? [:])
            throw CommandError(
                "resource mapping not found for name: \"\(metadata.name)\" namespace: "
                    + "\"\(metadata.namespace)\" from \"\(source)\": no matches for kind "
                    + "\"\(kind)\" in version \"\(apiVersion)\"\nensure CRDs are installed first"
            )
        }
        // A namespace that YAML reads as a number must not be taken for a missing one.
        for (field, type) in [
            ("name", "string"), ("namespace", "string"), ("labels", "object"), ("annotations", "object"),
        ] {
            guard let found = json["metadata"]?[field]?.kindName, found != type, found != "null" else { continue }
            throw CommandError(
                "unable to decode \"\(source)\": metadata.\(field) has the type \(found) instead of \(type)"
            )
        }
        self.resource = resource
        self.json = json
        self.source = source
    }

    /// Returns the object with the namespace to write it to: its own, or else the session's.
    ///
    /// - Throws: `CommandError` when `--namespace` and the object name different ones.
    package func placed(in session: Session) throws -> Manifest {
        if let own = self.namespace, let flag = session.chosenNamespace, own != flag {
            throw CommandError(
                "the namespace from the provided object \"\(own)\" does not match the namespace \"\(flag)\". "
                    + "You must pass '--namespace=\(own)' to perform this operation."
            )
        }
        var result = self
        result.json[at: "metadata.namespace"] =
            self.resource.isNamespaced ? .some(.string(self.namespace ?? session.namespace)) : .none
        return result
    }
}
