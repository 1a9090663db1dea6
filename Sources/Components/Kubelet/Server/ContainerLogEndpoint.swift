internal import Core
internal import KubernetesAPI
internal import Linux
internal import NIOCore
internal import Transport

/// Streams a container's log: `/containerLogs/{namespace}/{pod}/{container}`.
struct ContainerLogEndpoint {
    let context: KubeletContext
    let pods: PodManager

    func respond(_ target: RequestTarget, _ response: HTTPResponseWriter) async throws {
        let namespace = target.segments[1]
        let name = target.segments[2]
        let container = target.segments[3]
        guard let pod = self.pods.pod(namespace: namespace, name: name) else {
            return try await KubeletHandler.reply(response, status: 404, text: "pod \"\(name)\" not found\n")
        }
        let options: LogOptions
        let restart: Int32
        do {
            options = try LogOptions(query: target.query, now: self.context.clock.now())
            restart = try ContainerLogChoice.restart(of: container, in: pod, previous: options.previous)
        } catch {
            return try await KubeletHandler.reply(response, status: 400, text: "\(error)\n")
        }
        let logs = PodPaths(self.context.configuration, pod.metadata).logs
        let path = "\(logs)/\(ContainerConfigBuilder.logPath(container, restartCount: restart))"
        let file: ContainerLogFile
        do {
            file = try await BlockingWork.perform("read a log", for: BlockingWork.Pod(pod)) {
                try await ContainerLogFile(ContainerLogFile.Place(path))
            }
        } catch {
            let cause = (error as? SyscallError)?.isNotFound == true ? "no such file or directory" : "\(error)"
            let text = "failed to open log file \"\(path)\": \(cause)"
            return try await KubeletHandler.reply(response, status: 500, text: text + "\n")
        }
        try await response.sendHead(status: 200, headers: ["content-type": "text/plain; charset=utf-8"])
        let uid = pod.metadata.uid
        let pods = self.pods
        let reader = LogReader(options: options, clock: self.context.clock) {
            // Once the container of this restart has ended nothing is added to its log.
            guard let now = pods.pod(uid: uid) else { return false }
            return ContainerLogChoice.isRunning(container, restart: restart, in: now)
        }
        try await BlockingWork.perform("read a log", for: BlockingWork.Pod(pod)) {
            try await reader.read(file) { try await response.write(ByteBuffer(bytes: $0)) }
        }
        try await response.finish()
    }
}

/// Decides which instance of a container a log request refers to. Pure.
enum ContainerLogChoice {
    /// The restart count of the run whose log is to be read.
    /// - Throws: `OperationError` with Kubernetes' words when there is none yet.
    static func restart(of name: String, in pod: CoreV1.Pod, previous: Bool) throws(OperationError) -> Int32 {
        let quoted = "\"\(name)\" in pod \"\(pod.metadata.name)\""
        guard let status = Self.status(of: name, in: pod) else {
            throw OperationError("container \(quoted) is not available")
        }
        if previous {
            guard let last = Self.lastRun(status) else {
                throw OperationError("previous terminated container \(quoted) not found")
            }
            return last
        }
        if status.state.running != nil || status.state.terminated?.containerID.isEmpty == false {
            return status.restartCount
        }
        if status.hasRun {
            guard let last = Self.lastRun(status) else { throw OperationError("container \(quoted) is terminated") }
            return last
        }
        let waiting = "container \(quoted) is waiting to start"
        switch status.state.waiting?.reason {
        case "ErrImagePull": throw OperationError("\(waiting): image can't be pulled")
        case "ImagePullBackOff": throw OperationError("\(waiting): trying and failing to pull image")
        case let reason?: throw OperationError("\(waiting): \(reason)")
        case nil: throw OperationError("\(waiting) - no logs yet")
        }
    }

    /// The restart count of the run in `lastState`; nil if there is none, or it was lost or never took place.
    private static func lastRun(_ status: CoreV1.ContainerStatus) -> Int32? {
        guard let last = status.lastState.terminated else { return nil }
        let earlier = max(1, status.restartCount) - 1
        // A container that was removed for a restart of all containers has left its log behind.
        if last.reason == PodRestart.removal.reason { return earlier }
        guard !last.containerID.isEmpty else { return nil }
        // A container that waits for a restart still has the restart count of the instance that ended.
        return last.containerID == status.containerID ? status.restartCount : earlier
    }

    /// True if that instance of the container is running and may still write.
    static func isRunning(_ name: String, restart: Int32, in pod: CoreV1.Pod) -> Bool {
        guard let status = Self.status(of: name, in: pod), status.restartCount == restart else { return false }
        return status.state.running != nil
    }

    private static func status(of name: String, in pod: CoreV1.Pod) -> CoreV1.ContainerStatus? {
        pod.status.allContainerStatuses.first { $0.name == name }
    }
}
