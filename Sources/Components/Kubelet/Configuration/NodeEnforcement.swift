/// On whom the division of the node is enforced, by the words of `--enforce-node-allocatable`.
package enum NodeEnforcement: String, Sendable, CaseIterable {
    /// All pods together get no more than what is not reserved.
    case pods
    /// The system gets no more than what is reserved for it,
    case systemReserved = "system-reserved"
    /// or is only held to its share of the CPUs.
    case systemReservedCompressible = "system-reserved-compressible"
    /// So do the node's own programs.
    case kubeReserved = "kube-reserved"
    case kubeReservedCompressible = "kube-reserved-compressible"
}
