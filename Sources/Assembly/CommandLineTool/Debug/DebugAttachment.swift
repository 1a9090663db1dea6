internal import KubernetesAPI
internal import KubernetesClient
internal import NIOCore
internal import Wire

/// Attaches to a container that is only about to run.
struct DebugAttachment {
    var options: DebugOptions

    func run(_ pod: CoreV1.Pod, container name: String, _ session: Session) async throws {
        let (pod, status) = try await self.wait(for: name, in: pod, session)
        if status.state.terminated == nil {
            let attachment = PodAttachment(
                pod: pod,
                stdin: self.options.stdin,
                tty: self.options.tty,
                quiet: self.options.quiet
            )
            do {
                return try await attachment.run(container: name, session)
            } catch let error as CommandError where error.prefix.isEmpty {
                // This error reports how the container ended.
                throw error
            } catch {
                let text = CommandError.describe(error).replacing("error: ", with: "", maxReplacements: 1)
                session.terminal.writeError(
                    "warning: couldn't attach to pod/\(pod.metadata.name), falling back to streaming logs: \(text)\n"
                )
            }
        }
        var request = PodExecution.request("log", pod, container: name)
        request.query.append(("follow", "true"))
        let log = try await session.client.stream(request)
        while let chunk = try await log.next() { session.terminal.write(Array(buffer: chunk)) }
    }

    /// Waits until the container runs, or has run.
    private func wait(
        for name: String,
        in pod: CoreV1.Pod,
        _ session: Session
    ) async throws -> (CoreV1.Pod, CoreV1.ContainerStatus) {
        let namespace = pod.metadata.namespace
        let selection = "metadata.name=\(pod.metadata.name)"
        var shown = ""
        while true {
            let list: ObjectList<CoreV1.Pod> = try await session.client.list(
                namespace: namespace,
                ListOptions(fieldSelector: selection)
            )
            guard let current = list.items.first else {
                throw StatusError.notFound(GroupResource(group: "", resource: "pods"), pod.metadata.name)
            }
            if let status = self.begun(name, pod: current, shown: &shown, in: session) { return (current, status) }
            let options = WatchOptions(fieldSelector: selection, resourceVersion: list.resourceVersion)
            let events = try await session.client.watch(CoreV1.Pod.self, namespace: namespace, options)
            for try await event in events {
                switch event {
                case .added(let pod), .modified(let pod):
                    if let status = self.begun(name, pod: pod, shown: &shown, in: session) { return (pod, status) }
                case .deleted(let pod):
                    throw StatusError.notFound(GroupResource(group: "", resource: "pods"), pod.metadata.name)
                case .bookmark: break
                }
            }
        }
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
        if !message.isEmpty, message != shown, !self.options.quiet {
            session.terminal.writeError("Warning: container \(name): \(message)\n")
            shown = message
        }
        return nil
    }
}
