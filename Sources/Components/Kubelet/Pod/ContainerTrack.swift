internal import Core
internal import KubernetesAPI

/// The state that `PodMachine` keeps for one container of the pod spec.
struct ContainerTrack: Hashable, Sendable {
    /// The container's type: its list in the pod spec, and how it is treated.
    enum Role: Hashable, Sendable {
        /// Runs to its end before the next one starts.
        case initial
        /// An init container that is restarted and runs beside the others.
        case sidecar
        case main
        /// Added to the running pod, started once and never again.
        case ephemeral
        /// A pseudo container that stands for the image of an image volume.
        case volume
    }

    var role: Role
    /// The container's field path in the pod, for events.
    let fieldPath: String
    var image: ImagePull
    var crashBackOff = ExpiringBackoff.kubernetes
    /// The exited container whose back-off was announced, so that it is announced once.
    var announcedCrash: String?
    /// The id of the container that the kubelet stopped in order to restart it, whatever its exit code.
    var stoppedForRestart: String?
    /// True while the container is being created and started.
    var isStarting = false
    /// The waiting reason of a failed start, until the next attempt has ended.
    var problem: WaitingReason?
    var retryAt: Instant?
    var probes: ContainerProbes?
    /// The resources applied to the running container.
    var size: ContainerSize?

    /// True from the failure of the postStart hook. The container is killed then, and never counts as running.
    var hasFailedPostStart: Bool { self.problem?.reason == StartFailure.Stage.postStart.rawValue }

    init(name: String, role: Role) {
        self.role = role
        self.fieldPath =
            switch self.role {
            case .main: "spec.containers{\(name)}"
            case .initial, .sidecar: "spec.initContainers{\(name)}"
            case .ephemeral: "spec.ephemeralContainers{\(name)}"
            case .volume: ""
            }
        self.image = ImagePull(fieldPath: self.fieldPath)
    }
}
