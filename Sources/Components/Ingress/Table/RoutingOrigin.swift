/// The Ingress or route that asks for an action. Metrics and the access log name it.
struct RoutingOrigin: Hashable, Codable, Sendable {
    /// `Ingress`, or the kind of a route, such as `HTTPRoute`.
    var kind: String
    var namespace: String
    var name: String

    /// The start of the names of its backends in HAProxy, by which their statistics and log lines are found.
    var backendPrefix: String { [self.kind, self.namespace, self.name].map { HAProxyText.name($0) + ":" }.joined() }
}
