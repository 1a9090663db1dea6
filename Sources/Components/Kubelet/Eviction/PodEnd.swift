/// The kubelet's own decision to end a pod, or not to let it begin: it becomes Failed.
struct PodEnd: Hashable, Sendable {
    /// The reason for pods that are evicted for node pressure or for exceeding their own limits.
    static let evicted = "Evicted"

    let reason: String
    let message: String
    /// The maximum termination grace period of its containers.
    let grace: Duration
    /// True if the pod gets a `DisruptionTarget` condition, for the controllers that replace it.
    let isDisruption: Bool
    /// The cause of a rejection at admission, which its event gives without the first words of `message`.
    var rejectionCause: String?

    var isRejection: Bool { self.rejectionCause != nil }

    /// Returns the end of a pod that is rejected at admission.
    static func rejection(_ reason: String, _ cause: String) -> PodEnd {
        let message = "Pod was rejected: \(cause)"
        return PodEnd(reason: reason, message: message, grace: .zero, isDisruption: false, rejectionCause: cause)
    }
}
