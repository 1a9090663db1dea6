/// The reason why a pod's claims get no devices on a node. The texts are in Kubernetes' wording.
enum AllocationFailure: Error {
    /// This node cannot have the pod.
    case infeasible(String)
    /// The search has used up its steps, so it is not known whether the node can have the pod.
    case timeout
    /// A claim, class or pool is invalid, which ends the scheduling attempt for all nodes.
    case error(String)
}
