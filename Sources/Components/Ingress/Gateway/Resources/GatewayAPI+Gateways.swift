internal import KubernetesAPI

/// The specs of GatewayClasses, Gateways and ListenerSets.
extension GatewayAPI {
    struct ClassSpec: Codable {
        var controllerName: String?
        var parametersRef: Reference?
    }

    struct GatewaySpec: Codable {
        var gatewayClassName: String?
        var listeners: [Listener]?
        var addresses: [Address]?
        var infrastructure: Infrastructure?
        var allowedListeners: Allowed?
        var tls: GatewayTLS?
    }

    struct ListenerSetSpec: Codable {
        var parentRef: Reference?
        var listeners: [Listener]?
    }

    struct Address: Codable {
        var type: String?
        var value: String?
    }

    struct Infrastructure: Codable {
        var labels: [String: String]?
        var annotations: [String: String]?
        var parametersRef: Reference?
    }

    struct Listener: Codable {
        var name: String?
        var hostname: String?
        var port: Int?
        var `protocol`: String?
        var tls: ListenerTLS?
        var allowedRoutes: Allowed?
    }

    /// The routes or ListenerSets that may attach.
    struct Allowed: Codable {
        var namespaces: Namespaces?
        var kinds: [Reference]?
    }

    struct Namespaces: Codable {
        var from: String?
        var selector: MetaV1.LabelSelector?
    }

    struct ListenerTLS: Codable {
        var mode: String?
        var certificateRefs: [Reference]?
        var frontendValidation: ClientValidation?
    }

    struct GatewayTLS: Codable {
        var frontend: FrontendTLS?
        var backend: ClientCertificate?
    }

    struct ClientCertificate: Codable {
        var clientCertificateRef: Reference?
    }

    struct FrontendTLS: Codable {
        var `default`: ClientTLS?
        var perPort: [PortTLS]?
    }

    struct PortTLS: Codable {
        var port: Int?
        var tls: ClientTLS?
    }

    struct ClientTLS: Codable {
        var validation: ClientValidation?
    }

    struct ClientValidation: Codable {
        var mode: String?
        var caCertificateRefs: [Reference]?
    }
}
