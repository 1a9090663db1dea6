internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Performs one action of a `PodMachine` and returns its result.
struct PodOperation: Sendable {
    /// The state that one pod's operations leave for later ones. State: `Mutex`.
    final class Shared: Sendable {
        let tokens = PodTokens()
        /// The certificates of the pod's projected volumes, by the volume's name.
        let certificates = Mutex<[String: [PodCertificate]]>([:])
        /// The pod's mounted volumes, by name.
        let volumes = Mutex<[String: MountedVolume]>([:])
        /// False once the pod is to be stopped, so that no step of its set-up is waited for any more.
        let needsSetUp = Mutex(true)
        /// The handler that the pod's RuntimeClass had when it was last read.
        let runtimeHandler = Mutex<String?>(nil)
        /// The ID of the image that each container was last allowed to use, so that its restart needs no Secret.
        let allowedImages = Mutex<[String: String]>([:])

        /// The host paths of the pod's volumes, by name.
        var volumePlaces: [String: String] { self.volumes.withLock { $0.mapValues(\.path) } }
    }

    let tools: PodTools
    let shared: Shared
    let snapshot: PodSnapshot

    var context: KubeletContext { self.tools.context }
    var cri: CRIClient { self.context.cri }
    var pod: CoreV1.Pod { self.snapshot.pod }
    var name: String { "\(self.pod.metadata.namespace)/\(self.pod.metadata.name)" }
    var hooks: HookRunner {
        HookRunner(context: self.context, podIPs: self.snapshot.podIPs) {
            self.tools.cluster.record($0, about: self.pod)
        }
    }
    /// Returns false once the pod is to be stopped.
    var isWanted: @Sendable () -> Bool { { [shared] in shared.needsSetUp.withLock { $0 } } }
    var paths: PodPaths { PodPaths(self.context.configuration, self.pod.metadata) }

    /// Performs the action and returns the input that answers it; nil if there is none, as after cancellation.
    func perform(_ action: PodAction) async -> PodInput? {
        switch action {
        case .observe: return await self.observe()
        case .prepareVolumes: return .volumesPrepared(await self.prepareVolumes())
        case .mountVolume(let volume): return .volumeMounted(name: volume.name, await self.mount(volume))
        case .unmountVolumes: return .volumesUnmounted(await self.unmountVolumes())
        case .runSandbox(let attempt): return .sandboxStarted(await self.runSandbox(attempt))
        case .stopSandbox(let id): return .sandboxStopped(id: id, await self.stopSandbox(id))
        case .inspectImage(let name): return .imageInspected(container: name, await self.inspectImage(name))
        case .pullImage(let name): return .imagePulled(container: name, await self.pullImage(name))
        case .startContainer(let request):
            let result = await self.start(request)
            self.countFailedUserNamespace(result)
            return result
        case .runPreStop(let id, let name, let timeout): return await self.runPreStop(id, name: name, timeout: timeout)
        case .stopContainer(let id, _, let grace): return await self.stop(id, grace)
        case .removeContainers(let ids):
            for id in ids { await self.removeSurplus(id) }
            return .containersRemoved(ids: ids)
        case .resetContainers(let ids): return await self.reset(ids)
        case .removeFromRuntime(let containers, let sandboxes):
            return .podRemovedFromRuntime(await self.remove(containers, sandboxes))
        case .probe(let name, let id, let kind):
            let outcome = await self.probe(name, id: id, kind: kind)
            self.count(outcome, of: kind, name)
            return .probed(container: name, id: id, kind, outcome)
        case .applyResources(let request): return await self.applyResources(request)
        case .admitResize, .deleteObject, .event, .wake: return nil
        }
    }

    /// Queries the runtime until it answers, because nothing can be decided without its state.
    private func observe() async -> PodInput? {
        let observer = CRIObserver(cri: self.cri, nodeIPs: self.context.node.ips)
        while !Task.isCancelled {
            do throws(CRIError) {
                let known = self.snapshot.observation
                let observation = try await observer.observe(podUID: self.pod.metadata.uid, known: known)
                self.context.logger.succeeded(to: "inspect pod in the runtime", self.name)
                return .observed(.success(observation))
            } catch {
                self.context.logger.failed(to: "inspect pod in the runtime", self.name, cause: error)
                try? await self.context.clock.sleep(for: .seconds(1))
            }
        }
        return nil
    }

    // MARK: Sandbox

    private func sandboxBuilder() async throws -> SandboxConfigBuilder {
        SandboxConfigBuilder(
            pod: self.pod,
            configuration: self.context.configuration,
            hostResolver: ResolverConfiguration(ofHostAt: self.context.configuration.resolvConfPath),
            users: try await self.tools.users.namespace(for: self.pod)
        )
    }

    /// The description of the sandbox that runs.
    func sandboxConfig() async throws -> CRI.PodSandboxConfig {
        try await self.sandboxBuilder().build(attempt: self.snapshot.observation.sandboxes.first?.attempt ?? 0)
    }

    private func runSandbox(_ attempt: UInt32) async -> Result<ObservedSandbox, OperationError> {
        let hasOwnUsers = self.pod.spec.hostUsers == false
        if hasOwnUsers { self.context.counters.userNamespaces.add(to: []) }
        do {
            let paths = self.paths
            _ = try await FileThreads.run { try paths.openLogs() }
            try await self.makeGroup()
            try await self.prepareClaims()
            let builder = try await self.sandboxBuilder()
            let config = GuardedWork(pod: self.pod).run { builder.build(attempt: attempt) }
            try builder.checkHostname()
            let handler = try await self.runtimeHandler()
            if hasOwnUsers { try await self.checkUsers(of: handler) }
            let id = try await self.cri.runPodSandbox(config, handler: handler)
            let status = try await self.cri.podSandboxStatus(id)
            return .success(CRIObserver.sandbox(status, nodeIPs: self.context.node.ips))
        } catch {
            if hasOwnUsers { self.context.counters.failedUserNamespaces.add(to: []) }
            return .failure(OperationError("\(error)"))
        }
    }

    /// Most problems of a user namespace show only when the pod's first container starts.
    private func countFailedUserNamespace(_ result: PodInput?) {
        guard self.pod.spec.hostUsers == false, case .containerStarted(_, _, .some) = result else { return }
        guard self.snapshot.observation.containers.isEmpty else { return }
        self.context.counters.failedUserNamespaces.add(to: [])
    }

    private func makeGroup() async throws {
        do {
            try await self.tools.cgroups?.make(for: self.pod)
        } catch {
            let message = "unable to ensure pod container exists: \(error)"
            self.tools.cluster.record(.warning("FailedCreatePodContainer", message), about: self.pod)
            throw error
        }
    }

    private func prepareClaims() async throws {
        guard self.pod.usesClaims else { return }
        do {
            guard let claims = self.tools.claims else {
                throw OperationError("ResourceClaims need an API server")
            }
            try await claims.prepare(self.pod)
        } catch {
            let message = "Failed to prepare dynamic resources: prepare dynamic resources: \(error)"
            self.tools.cluster.record(.warning("FailedPrepareDynamicResources", message), about: self.pod)
            throw error
        }
    }

    /// Returns the runtime handler of the pod's RuntimeClass; empty for the runtime's default.
    private func runtimeHandler() async throws -> String {
        guard let name = self.pod.spec.runtimeClassName, !name.isEmpty else { return "" }
        let found: NodeV1.RuntimeClass?
        do {
            found = try await self.tools.cluster.runtimeClass(name)
        } catch {
            // Containers and sandboxes are restarted without the API server, too.
            guard let known = self.shared.runtimeHandler.withLock({ $0 }) else { throw error }
            return known
        }
        guard let found else { throw OperationError("runtimeclass.node.k8s.io \"\(name)\" not found") }
        self.shared.runtimeHandler.withLock { $0 = found.handler }
        return found.handler
    }

    /// True if a container wants recursively read-only mounts where they are possible, and its handler has them.
    func hasRecursiveReadOnly(for container: CoreV1.Container) async throws -> Bool {
        guard container.volumeMounts.contains(where: { $0.recursiveReadOnly == .ifPossible }) else { return false }
        let handler = try await self.runtimeHandler()
        let handlers = try await self.cri.status().runtimeHandlers
        return handlers.contains { $0.name == handler && $0.features.recursiveReadOnlyMounts }
    }

    /// - Throws: if the handler lacks user namespaces. Old runtimes would silently use the host's user namespace.
    private func checkUsers(of handler: String) async throws {
        let handlers = try await self.cri.status().runtimeHandlers
        guard !(handlers.first { $0.name == handler }?.features.userNamespaces ?? false) else { return }
        let subject = handler.isEmpty ? "runtime" : "RuntimeClass handler \"\(handler)\""
        throw OperationError("can't set `spec.hostUsers: false`, \(subject) does not support user namespaces")
    }

    private func stopSandbox(_ id: String) async -> Result<Void, OperationError> {
        do throws(CRIError) {
            try await self.cri.stopPodSandbox(id)
            return .success(())
        } catch {
            return error.isNotFound ? .success(()) : .failure(OperationError("\(error)"))
        }
    }

    private func remove(_ containers: [String], _ sandboxes: [String]) async -> Result<Void, OperationError> {
        do throws(CRIError) {
            for id in containers {
                do throws(CRIError) {
                    try await self.cri.removeContainer(id)
                } catch {
                    guard error.isNotFound else { throw error }
                }
            }
            for id in sandboxes {
                do throws(CRIError) {
                    try await self.cri.removePodSandbox(id)
                } catch {
                    guard error.isNotFound else { throw error }
                }
            }
            return .success(())
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }

    /// Removes containers for a restart of the whole pod, and tries until that has worked.
    private func reset(_ ids: [String]) async -> PodInput? {
        while case .failure(let error) = await self.remove(ids, []) {
            self.context.logger.failed(to: "remove containers for a restart", self.name, cause: error)
            guard (try? await self.context.clock.sleep(for: .seconds(1))) != nil else { return nil }
        }
        self.context.logger.succeeded(to: "remove containers for a restart", self.name)
        // Each log stays for `logs --previous`. The one before it has no container left with which it would be removed.
        for container in self.snapshot.observation.containers
        where ids.contains(container.id) && container.restartCount > 0 {
            let name = ContainerConfigBuilder.logPath(container.name, restartCount: container.restartCount - 1)
            let log = "\(self.paths.logs)/\(name)"
            try? await FileThreads.run { try ContainerLogRotation.removeAll(log) }
        }
        return .containersRemoved(ids: ids)
    }

    /// Removes a container that others of its name have replaced, with its logs.
    private func removeSurplus(_ id: String) async {
        try? await self.cri.removeContainer(id)
        let log = self.snapshot.observation.containers.first { $0.id == id }?.logPath ?? ""
        guard !log.isEmpty else { return }
        try? await FileThreads.run { try ContainerLogRotation.removeAll(log) }
    }

}

extension KubeletContext {
    /// Removes the log directory of a pod, and the links into it.
    func removeLogs(_ path: String) async {
        let shared = self.configuration.sharedLogs
        // Errors are ignored, because leftover logs must not block the pod's removal.
        try? await FileThreads.run {
            if let shared { try shared.removeLinks(shared.ownLinks().filter { $0.value == path }.keys) }
            try Files.removeTree(path)
        }
    }
}
