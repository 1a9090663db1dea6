package import Documents
package import KubernetesAPI
internal import KubernetesClient
package import Wire

/// The names that kubectl gives a resource, and the reading of its responses.
extension ServedResource {
    /// The resource of a built-in kind.
    package init(_ type: (some BuiltInObject).Type) {
        guard let resource = ServedResources.builtIn.resource(of: type.groupVersionKind) else {
            preconditionFailure("\(type) must be in ResourceTable")
        }
        self = resource
    }

    /// "pod", "deployment.apps": how kubectl names the kind of an object.
    package var objectPrefix: String {
        let name = self.singular.isEmpty ? self.kind.lowercased() : self.singular
        return self.group.isEmpty ? name : "\(name).\(self.group)"
    }
    /// True for Secrets, whose values are not printed unasked.
    package var isSecret: Bool { self.objectPrefix == "secret" }
    /// "apps/v1, Resource=deployments", as Go writes it.
    package var resourceText: String { "\(self.group)/\(self.version), Resource=\(self.plural)" }
    /// "apps/v1, Kind=Deployment".
    package var kindText: String { "\(self.group)/\(self.version), Kind=\(self.kind)" }
    /// The type of a built-in kind; nil for others.
    package var schema: MessageSchema? { ResourceRegistry.builtIn.resource(of: self.groupVersionKind)?.schema }

    /// Returns the objects of a response, a list or a single object. List items get the `apiVersion` and `kind` they
    /// omit.
    package func objects(in answer: JSONValue) -> [JSONValue] {
        guard answer["kind"]?.string?.hasSuffix("List") == true, let items = answer["items"]?.array else {
            return [answer]
        }
        return items.map { item in
            guard var object = item.object else { return item }
            object["apiVersion"] = object["apiVersion"] ?? .string(self.groupVersionKind.apiVersion)
            object["kind"] = object["kind"] ?? .string(self.kind)
            return .object(object)
        }
    }
}
