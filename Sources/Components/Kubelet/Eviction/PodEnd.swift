/// The kubelet's own decision to end a pod, or not to let it begin: it becomes Failed.
struct PodEnd: Hashable, Sendable {
    /// The reason for pods that are evicted for node pressure or for exceeding their own limits.
    static let evicted = "Evicted"
    private static let rejected = "Pod was rejected: "

    let reason: String
    let message: String
    /// The maximum termination grace period of its containers.
    let grace: Duration
    /// True if the pod gets a `DisruptionTarget` condition, for the controllers that replace it.
    let isDisruption: Bool
    /// True if the pod was rejected at admission.
    var isRejection = false

    /// The message of the event, which lacks the first words of a rejected pod's status.
    var eventMessage: String { self.isRejection ? String(self.message.dropFirst(Self.rejected.count)) : self.message }

    /// Returns the end of a pod that is rejected at admission.
    static func rejection(_ reason: String, _ message: String) -> PodEnd {
        PodEnd(reason: reason, message: Self.rejected + message, grace: .zero, isDisruption: false, isRejection: true)
    }
}
