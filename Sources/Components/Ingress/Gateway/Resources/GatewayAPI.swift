internal import Documents
internal import KubernetesAPI

/// The resources of `gateway.networking.k8s.io`, with the fields that the controller reads.
///
/// The user installs the CRDs, in any release and channel. So every field is optional, and enumerations are strings:
/// a value that is not supported is reported in the object's status, and does not keep the object from decoding.
enum GatewayAPI {
    /// A route of any kind.
    typealias Route = any GatewayDocument<RouteSpec>

    struct GatewayClass: GatewayDocument {
        static let gatewayKind = GatewayKind.gatewayClass
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: ClassSpec?
        var status: JSONValue?
    }

    struct Gateway: GatewayDocument {
        static let gatewayKind = GatewayKind.gateway
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: GatewaySpec?
        var status: JSONValue?
    }

    struct ListenerSet: GatewayDocument {
        static let gatewayKind = GatewayKind.listenerSet
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: ListenerSetSpec?
        var status: JSONValue?
    }

    struct HTTPRoute: GatewayDocument {
        static let gatewayKind = GatewayKind.httpRoute
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: RouteSpec?
        var status: JSONValue?
    }

    struct GRPCRoute: GatewayDocument {
        static let gatewayKind = GatewayKind.grpcRoute
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: RouteSpec?
        var status: JSONValue?
    }

    struct TLSRoute: GatewayDocument {
        static let gatewayKind = GatewayKind.tlsRoute
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: RouteSpec?
        var status: JSONValue?
    }

    struct TCPRoute: GatewayDocument {
        static let gatewayKind = GatewayKind.tcpRoute
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: RouteSpec?
        var status: JSONValue?
    }

    struct UDPRoute: GatewayDocument {
        static let gatewayKind = GatewayKind.udpRoute
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: RouteSpec?
        var status: JSONValue?
    }

    struct BackendTLSPolicy: GatewayDocument {
        static let gatewayKind = GatewayKind.backendTLSPolicy
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: BackendTLSSpec?
        var status: JSONValue?
    }

    struct ReferenceGrant: GatewayDocument {
        static let gatewayKind = GatewayKind.referenceGrant
        var apiVersion: String?
        var metadata: MetaV1.ObjectMeta
        var spec: GrantSpec?
        var status: JSONValue?
    }

    /// A reference to an object, or to a listener or a port of one.
    struct Reference: Codable {
        var group: String?
        var kind: String?
        var namespace: String?
        var name: String?
        var sectionName: String?
        var port: Int?

        /// The reference as a status repeats it.
        var json: JSONValue {
            let texts: KeyValuePairs = [
                "group": self.group, "kind": self.kind, "namespace": self.namespace, "name": self.name,
                "sectionName": self.sectionName,
            ]
            var object = JSONObject()
            for (name, text) in texts { object[name] = text.map(JSONValue.string) }
            object["port"] = self.port.map { JSONValue.integer(Int64($0)) }
            return .object(object)
        }
    }
}
