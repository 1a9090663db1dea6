/// The NUMA alignment required of a container's resources: `--topology-manager-policy`.
package enum TopologyPolicy: String, Hashable, Sendable, CaseIterable {
    case none
    case bestEffort = "best-effort"
    case restricted
    case singleNode = "single-numa-node"

    /// The unit of NUMA alignment, container or pod: `--topology-manager-scope`.
    package enum Scope: String, Hashable, Sendable, CaseIterable {
        case container, pod
    }
}
