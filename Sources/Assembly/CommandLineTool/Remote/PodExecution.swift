internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// A command to be run in a container of a pod.
struct PodExecution: Sendable {
    private var pod: CoreV1.Pod
    private var container: String
    private var command: [String]

    /// - Throws: `CommandError` when nothing runs in the pod any more.
    init(
        pod: CoreV1.Pod,
        container: String?,
        command: [String],
        quiet: Bool = false,
        session: Session
    ) throws {
        let phase = pod.status.phase
        guard phase != .succeeded, phase != .failed else {
            throw CommandError("cannot exec into a container in a completed pod; current phase is \(phase)")
        }
        self.pod = pod
        // A name that is unknown here may be known to the server, which decides.
        if let container, !container.isEmpty {
            self.container = container
        } else {
            self.container = try PodContainer.choose(nil, in: pod, quiet: quiet, session.terminal).name
        }
        self.command = command
    }

    func request(hasInput: Bool, hasTerminal: Bool = false) -> APIRequest {
        APIRequest.stream("exec", of: self.pod.key, container: self.container)
            .running(self.command, hasInput: hasInput, hasTerminal: hasTerminal)
    }
}
