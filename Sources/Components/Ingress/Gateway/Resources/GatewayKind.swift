/// A kind of the Gateway API that the controller reads.
enum GatewayKind: String, CaseIterable, Sendable {
    case gatewayClass = "GatewayClass"
    case gateway = "Gateway"
    case httpRoute = "HTTPRoute"
    case grpcRoute = "GRPCRoute"
    case tlsRoute = "TLSRoute"
    case tcpRoute = "TCPRoute"
    case udpRoute = "UDPRoute"
    case listenerSet = "ListenerSet"
    case backendTLSPolicy = "BackendTLSPolicy"
    case referenceGrant = "ReferenceGrant"

    static let group = "gateway.networking.k8s.io"

    var plural: String {
        switch self {
        case .gatewayClass: "gatewayclasses"
        case .backendTLSPolicy: "backendtlspolicies"
        default: self.rawValue.lowercased() + "s"
        }
    }

    var type: any GatewayDocument.Type {
        switch self {
        case .gatewayClass: GatewayAPI.GatewayClass.self
        case .gateway: GatewayAPI.Gateway.self
        case .listenerSet: GatewayAPI.ListenerSet.self
        case .httpRoute: GatewayAPI.HTTPRoute.self
        case .grpcRoute: GatewayAPI.GRPCRoute.self
        case .tlsRoute: GatewayAPI.TLSRoute.self
        case .tcpRoute: GatewayAPI.TCPRoute.self
        case .udpRoute: GatewayAPI.UDPRoute.self
        case .backendTLSPolicy: GatewayAPI.BackendTLSPolicy.self
        case .referenceGrant: GatewayAPI.ReferenceGrant.self
        }
    }

    /// True for the routes of requests, as opposed to those of connections and datagrams.
    var isHTTP: Bool { self == .httpRoute || self == .grpcRoute }
}
