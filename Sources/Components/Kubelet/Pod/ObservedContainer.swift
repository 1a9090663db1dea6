internal import Core
internal import KubernetesAPI

/// A container as the runtime reports it, with what an earlier kubelet noted on it in labels and annotations.
struct ObservedContainer: Hashable, Sendable {
    /// A container's lifecycle state.
    enum State: Hashable, Sendable, CaseIterable { case created, running, exited, unknown }

    var id: String
    var sandboxID: String
    var name: String
    var attempt: UInt32 = 0
    var state: State
    var createdAt: Instant
    var startedAt: Instant?
    var finishedAt: Instant?
    var exitCode: Int32 = 0
    var reason = ""
    var message = ""
    /// The image as the pod names it.
    var image = ""
    /// The image as the runtime resolved it: with a digest where it has one.
    var imageID = ""
    /// The hash of the spec that the container was created from. A different hash means that it is out of date.
    var hash = ""
    var restartCount: Int32 = 0
    var logPath = ""
    /// The user of its first process; nil if the runtime does not report it.
    var user: CoreV1.ContainerUser?
    /// The paths in the container below which all mounts are read-only.
    var recursiveReadOnlyPaths: [String] = []
}
