internal import ClientSession
internal import KubernetesAPI

/// The container of a pod that a command targets.
struct PodContainer: Sendable {
    private static let defaultAnnotation = "kubectl.kubernetes.io/default-container"

    var name: String
    /// True if the container has a TTY.
    var hasTerminal: Bool
    var isEphemeral = false

    /// The container of a name, of whatever kind; nil when the pod has none such.
    init?(named name: String, in pod: CoreV1.Pod) {
        if let found = (pod.spec.initContainers + pod.spec.containers).first(where: { $0.name == name }) {
            self.init(name: name, hasTerminal: found.tty)
            return
        }
        let ephemeral = pod.spec.ephemeralContainers.map(\.ephemeralContainerCommon)
        guard let found = ephemeral.first(where: { $0.name == name }) else { return nil }
        self.init(name: name, hasTerminal: found.tty, isEphemeral: true)
    }

    private init(name: String, hasTerminal: Bool, isEphemeral: Bool = false) {
        self.name = name
        self.hasTerminal = hasTerminal
        self.isEphemeral = isEphemeral
    }

    /// Returns the named container or, without a name, the pod's default one, with a notice if there are others.
    static func choose(
        _ name: String?,
        in pod: CoreV1.Pod,
        quiet: Bool,
        _ terminal: any OutputStreams
    ) throws -> PodContainer {
        let names =
            pod.spec.containers.map(\.name)
            + pod.spec.ephemeralContainers.map { "\($0.ephemeralContainerCommon.name) (ephem)" }
            + pod.spec.initContainers.map { "\($0.name) (init)" }
        let list = names.joined(separator: ", ")
        if let name, !name.isEmpty {
            guard let found = PodContainer(named: name, in: pod) else {
                throw CommandError("container \(name) is not valid for pod \(pod.metadata.name) out of: \(list)")
            }
            return found
        }
        guard let first = pod.spec.containers.first else {
            throw CommandError("pod \(pod.metadata.namespace)/\(pod.metadata.name) does not have any containers")
        }
        if let name = pod.metadata.annotations[self.defaultAnnotation], let found = PodContainer(named: name, in: pod) {
            return found
        }
        if !quiet, names.count > 1 {
            terminal.writeError("Defaulted container \"\(first.name)\" out of: \(list)\n")
        }
        return PodContainer(name: first.name, hasTerminal: first.tty)
    }
}
