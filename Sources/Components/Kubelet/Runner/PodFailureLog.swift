internal import Logging
internal import Logs

/// Logs the failures among the results of one pod's operations, and their ends.
///
/// The output of probes and hooks may quote a Secret, so it is left to the pod's events.
struct PodFailureLog {
    private let pod: String
    private let logger: Logger
    /// The activities whose last attempt failed, each with its object.
    private var failing: [String: (activity: StaticString, object: String)] = [:]
    /// The containers whose startup or liveness probes have failed.
    private var probed: Set<String> = []

    /// - Parameter pod: the pod's namespace and name.
    init(pod: String, logger: Logger) {
        self.pod = pod
        self.logger = logger
    }

    /// Takes an input of the pod's machine, and the actions that it has led to.
    mutating func note(_ input: PodInput, _ actions: [PodAction]) {
        switch input {
        case .volumesPrepared(let result): self.note("create pod directory", result)
        // A new namespace gets its service account and its ConfigMap, and a volume its attachment, in a few seconds.
        case .volumeMounted(let name, let result): self.note("mount volume", result, in: name, logAfter: .seconds(5))
        case .volumesUnmounted(let result): self.note("unmount volumes", result)
        case .sandboxStarted(let result): self.note("create pod sandbox", result)
        case .sandboxStopped(_, let result): self.note("stop pod sandbox", result)
        case .podRemovedFromRuntime(let result): self.note("remove pod from the runtime", result)
        case .resourcesApplied(_, let result): self.note("resize pod", result)
        case .imageInspected(let name, let result): self.note("inspect image", result, in: name)
        case .imagePulled(let name, let result): self.note("pull image", result, in: name, logAfter: .zero)
        case .containerStarted(let name, _, let failure):
            let cause = failure?.stage == .postStart ? "its postStart hook failed" : failure?.message
            self.note("start container", cause: cause, in: name, logAfter: .zero)
            // The image may have been imported, or pulled for another pod.
            self.note("pull image", cause: nil, in: name, logAfter: .zero)
        case .probed(let name, _, let kind, let outcome) where kind != .readiness:
            switch outcome {
            case .success, .warning: self.note("pass probe", cause: nil, in: name, logAfter: .zero)
            case .failure, .timeout, .error: self.probed.insert(name)
            }
        default: break
        }
        for case .event(let event) in actions where event.reason == "Killing" {
            for name in self.probed where event.message.hasPrefix("Container \(name) failed ") {
                self.note("pass probe", cause: event.message, in: name, logAfter: .zero)
            }
        }
    }

    /// Ends the failures of a pod that is gone.
    func close() {
        for (activity, object) in self.failing.values { self.logger.ceased(to: activity, object) }
    }

    private mutating func note<Value>(
        _ activity: StaticString,
        _ result: Result<Value, OperationError>,
        in container: String? = nil,
        logAfter: Duration = .seconds(3)
    ) {
        let cause: String? = if case .failure(let error) = result { error.description } else { nil }
        self.note(activity, cause: cause, in: container, logAfter: logAfter)
    }

    private mutating func note(_ activity: StaticString, cause: String?, in container: String?, logAfter: Duration) {
        guard cause != nil || !self.failing.isEmpty else { return }
        let object = self.pod + (container.map { "/\($0)" } ?? "")
        let key = "\(activity) \(object)"
        if let cause {
            self.failing[key] = (activity, object)
            self.logger.failed(to: activity, object, cause: cause, logAfter: logAfter)
        } else if self.failing.removeValue(forKey: key) != nil {
            self.logger.succeeded(to: activity, object)
        }
    }
}
