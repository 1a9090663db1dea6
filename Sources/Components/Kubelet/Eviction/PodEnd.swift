/// The kubelet's own decision to end a pod, or not to let it begin: it becomes Failed.
struct PodEnd: Hashable, Sendable {
    /// Of pods that go for the node's sake, or for their own excess.
    static let evicted = "Evicted"

    let reason: String
    let message: String
    /// The maximum termination grace period of its containers.
    let grace: Duration
    /// A pod that ran and was disrupted says so in a condition, for the controllers that replace it.
    let isDisruption: Bool
    /// The pod was not let in.
    var isRejection = false

    /// A pod is not let in.
    static func rejection(_ reason: String, _ message: String) -> PodEnd {
        let message = "Pod was rejected: \(message)"
        return PodEnd(reason: reason, message: message, grace: .zero, isDisruption: false, isRejection: true)
    }
}
