/// A value of `--enforce-node-allocatable`: a group of processes that is limited to its share of the node.
package enum NodeEnforcement: String, Sendable, CaseIterable {
    /// All pods together are limited to the resources that are not reserved.
    case pods
    /// The system daemons are limited to their reserved resources.
    case systemReserved = "system-reserved"
    /// The system daemons are limited only to their reserved share of the CPUs.
    case systemReservedCompressible = "system-reserved-compressible"
    /// The Kubernetes daemons are limited to their reserved resources.
    case kubeReserved = "kube-reserved"
    case kubeReservedCompressible = "kube-reserved-compressible"
}
