internal import KubernetesClient

/// A group of rules that may serve each other's hosts: those of one namespace, or those attached to one Gateway.
///
/// If no rule of a host matches a request, the rules of wider hosts are tried, but only those in the scope of the
/// host's owner. So a wildcard or a rule without a host never gets the requests for another namespace's host.
struct RoutingScope: RawRepresentable, Hashable, Codable, Sendable {
    let rawValue: String

    init(rawValue: String) { self.rawValue = rawValue }

    init(namespace: String) { self.rawValue = namespace }

    /// Creates a Gateway's scope. Namespace names have no dots, so it collides with no namespace or other Gateway.
    init(gateway: ObjectKey) { self.rawValue = "\(gateway.namespace).\(gateway.name)" }
}
