internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// An object of the Gateway API.
protocol GatewayDocument<Spec>: CustomResource {
    associatedtype Spec: Sendable

    static var gatewayKind: GatewayKind { get }
    /// The version in which it was read, which depends on the release of the CRDs.
    var apiVersion: String? { get }
    var spec: Spec? { get }
    /// The status stays JSON: other controllers have entries in it, and the types of its fields differ by release.
    var status: JSONValue? { get set }
}

extension GatewayDocument {
    static var group: String { GatewayKind.group }
    static var plural: String { Self.gatewayKind.plural }
    static var isNamespaced: Bool { Self.gatewayKind != .gatewayClass }

    var kind: GatewayKind { Self.gatewayKind }
    var key: ObjectKey { ObjectKey(self.metadata) }

    /// The object as events refer to it.
    var reference: CoreV1.ObjectReference {
        CoreV1.ObjectReference {
            $0.apiVersion = self.apiVersion ?? ""
            $0.kind = self.kind.rawValue
            $0.namespace = self.key.namespace
            $0.name = self.key.name
            $0.uid = self.metadata.uid
        }
    }

    /// True if the status has a true condition of this type.
    func isTrue(_ type: String) -> Bool {
        self.status?["conditions"]?.array?.contains { $0["type"]?.string == type && $0["status"] == "True" }
            == true
    }
}
