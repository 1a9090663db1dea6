/// The kubelet's endpoints that only a cluster's administrators may use, through `nodes/NAME/proxy`.
///
/// The right to that subresource is too common for them: monitoring has it. So the API server vouches for an
/// administrator with a header, and the kubelet believes that header only from the API server.
package enum NodeMaintenance {
    /// The first segment of their paths.
    package static let segment = "maintenance"
    /// The header with the node's name. A client sends it to ask, and the API server passes it on or refuses.
    package static let header = "martlet-maintenance"
}
