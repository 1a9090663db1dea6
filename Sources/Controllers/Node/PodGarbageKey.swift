package import KubernetesClient

/// A work item of the pod garbage collector.
package enum PodGarbageKey: Hashable, Comparable, Sendable {
    /// A pod that is being deleted, perhaps without anybody who stops it.
    case pod(ObjectKey)
    /// The pods of a node that may be gone.
    case node(String)
    /// All pods that have ended.
    case terminated
}
