internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Synchronization
internal import Wire

/// Attaches to a container that is only about to run.
struct DebugAttachment {
    var stdin: Bool
    var tty: Bool
    var quiet: Bool
    /// The time that the container has to start; nil for no limit.
    var timeout: Duration?

    func run(_ pod: CoreV1.Pod, container name: String, _ session: Session) async throws {
        let started = try await session.waiting(for: "container \(name) to start", limit: self.timeout) {
            try await self.wait(for: name, in: pod, session)
        }
        guard let (pod, status) = started else { throw CommandError("timed out waiting for the condition") }
        var request = APIRequest.stream("log", of: pod.key, container: name)
        var shownBytes = 0
        if status.state.terminated == nil {
            // An attachment gets only what comes after it, so the log comes first, if the user may read it.
            shownBytes = (try? await session.printBody(of: request)) ?? 0
            let attachedBytes = Mutex(0)
            var attachment = PodAttachment(pod: pod, stdin: self.stdin, tty: self.tty, quiet: self.quiet)
            attachment.onOutput = { count in attachedBytes.withLock { $0 += count } }
            func showGap() async {
                // A restart begins another log, a terminal's log has other line ends, and a container whose input
                // stays open may go on after the attachment.
                let hasEnded = pod.spec.containers.contains { $0.name == name && ($0.stdinOnce || !$0.stdin) }
                guard pod.spec.restartPolicy == .never, !self.tty, hasEnded else { return }
                await Self.showGap(in: request, before: shownBytes, after: attachedBytes.withLock { $0 }, session)
            }
            do {
                try await attachment.run(container: name, session)
                return await showGap()
            } catch let error as CommandError where error.prefix.isEmpty {
                // This error reports how the container ended.
                await showGap()
                throw error
            } catch {
                let text = CommandError.describe(error).replacing("error: ", with: "", maxReplacements: 1)
                session.terminal.writeError(
                    "warning: couldn't attach to pod/\(pod.metadata.name), falling back to streaming logs: \(text)\n"
                )
            }
        }
        request.query.append(("follow", "true"))
        try await session.printBody(of: request, skipping: shownBytes)
    }

    /// Prints the output of the moment between reading the log and attaching, since `--rm` deletes the log.
    /// - Parameters:
    ///   - before: the number of bytes that were shown from the start of the log.
    ///   - after: the number of bytes that the attachment has shown, with which the log ends.
    private static func showGap(in log: APIRequest, before: Int, after: Int, _ session: Session) async {
        // The end of the output may reach the log only after the attachment has closed.
        var log = log
        log.query.append(("follow", "true"))
        do {
            let gap = try await session.client.bytes(log).dropFirst(before).dropLast(after)
            guard !gap.isEmpty else { return }
            session.terminal.writeError("Warning: this output came while attaching, and is missing above:\n")
            session.terminal.writeError(Array(gap))
        } catch {
            session.terminal.writeError(
                "Warning: early output may be missing above, since the log could not be read:\n"
            )
            session.terminal.writeError(CommandError.describe(error) + "\n")
        }
    }

    /// Waits until the container runs, or has run.
    private func wait(
        for name: String,
        in pod: CoreV1.Pod,
        _ session: Session
    ) async throws -> (CoreV1.Pod, CoreV1.ContainerStatus) {
        let scope = InformerScope(CoreV1.Pod.resource, object: ObjectKey(pod.metadata))
        let feed = ObjectFeed(scope, client: session.client) { CoreV1.Pod(underlying: $0) }
        var shown = ""
        var found: (CoreV1.Pod, CoreV1.ContainerStatus)?
        try await feed.wait(clock: SystemWallClock()) { change in
            guard let current = change.present.first else { return true }
            found = self.begun(name, pod: current, shown: &shown, in: session).map { (current, $0) }
            return found != nil
        }
        guard let found else {
            throw StatusError.notFound(GroupResource(group: "", resource: "pods"), pod.metadata.name)
        }
        return found
    }

    private func begun(
        _ name: String,
        pod: CoreV1.Pod,
        shown: inout String,
        in session: Session
    ) -> CoreV1.ContainerStatus? {
        guard let status = pod.status.allContainerStatuses.first(where: { $0.name == name }) else { return nil }
        let isBegun =
            status.state.running != nil || status.state.terminated != nil || status.lastState.terminated != nil
        if isBegun { return status }
        let message = status.state.waiting?.message ?? ""
        if !message.isEmpty, message != shown, !self.quiet {
            session.terminal.writeError("Warning: container \(name): \(message)\n")
            shown = message
        }
        return nil
    }
}
