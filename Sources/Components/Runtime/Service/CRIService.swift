internal import Linux
internal import RPC

/// The CRI RuntimeService: turns requests into calls of the engine, and their results into responses.
struct CRIService: Sendable {
    let engine: RuntimeEngine
    let streaming: StreamingServer

    private typealias Methods = CRI.RuntimeService

    /// Registers every method. Unsupported methods return an `unimplemented` error.
    func register(on router: GRPCRouter) {
        self.registerRuntime(router)
        self.registerSandboxes(router)
        self.registerContainers(router)
        self.registerStats(router)
        self.registerMetrics(router)
        self.registerStreaming(router)
        self.registerUnsupported(router)
        ImageCRIService(engine: self.engine).register(on: router)
    }

    private func registerRuntime(_ router: GRPCRouter) {
        let engine = self.engine
        router.register(Methods.version) { _, _ in
            CRI.VersionResponse {
                $0.version = "0.1.0"
                $0.runtimeName = "martlet"
                $0.runtimeVersion = "0.1.0"
                $0.runtimeApiVersion = "v1"
            }
        }
        router.register(Methods.status) { request, _ in
            try await BlockingWork.run { Self.status(engine, verbose: request.verbose) }
        }
        router.register(Methods.runtimeConfig) { _, _ in
            CRI.RuntimeConfigResponse {
                $0.linux = CRI.LinuxRuntimeConfiguration {
                    $0.cgroupDriver = engine.sandboxes.usesSystemdCgroups ? .systemd : .cgroupfs
                }
            }
        }
        // The node's pod range is of no use here: addresses come from CNI.
        router.register(Methods.updateRuntimeConfig) { _, _ in CRI.UpdateRuntimeConfigResponse() }
        router.registerServerStreaming(Methods.getContainerEvents) { _, _, writer in
            for await event in engine.events.listen() { try await writer.write(event) }
        }
    }

    private static func status(_ engine: RuntimeEngine, verbose: Bool) -> CRI.StatusResponse {
        var network = CRI.RuntimeCondition {
            $0.type = "NetworkReady"
            $0.status = true
        }
        do {
            try engine.networks.checkReady()
        } catch {
            network.status = false
            network.reason = "NetworkPluginNotReady"
            network.message = "\(error)"
        }
        return CRI.StatusResponse {
            $0.status = CRI.RuntimeStatus {
                $0.conditions = [
                    CRI.RuntimeCondition {
                        $0.type = "RuntimeReady"
                        $0.status = true
                    },
                    network,
                ]
            }
            $0.runtimeHandlers = engine.handlers.status()
            $0.features = CRI.RuntimeFeatures { $0.supplementalGroupsPolicy = true }
            if verbose {
                $0.info = [
                    "ociRuntime": engine.handlers.choice.usual, "cgroups": engine.context.host.cgroups.mode.rawValue,
                ]
            }
        }
    }

    private func registerSandboxes(_ router: GRPCRouter) {
        let engine = self.engine
        router.register(Methods.runPodSandbox) { request, _ in
            let id = try await engine.sandboxes.runSandbox(request.config, handler: request.runtimeHandler)
            return CRI.RunPodSandboxResponse { $0.podSandboxId = id }
        }
        router.register(Methods.stopPodSandbox) { request, _ in
            try await engine.sandboxes.stopSandbox(request.podSandboxId)
            return CRI.StopPodSandboxResponse()
        }
        router.register(Methods.removePodSandbox) { request, _ in
            try await engine.sandboxes.removeSandbox(request.podSandboxId)
            return CRI.RemovePodSandboxResponse()
        }
        // The kubelet has already changed the pod's cgroup, and nothing else here depends on the pod's size.
        router.register(Methods.updatePodSandboxResources) { request, _ in
            guard engine.records.sandboxes.id(request.podSandboxId) != nil else {
                throw RuntimeError(.notFound, "sandbox \(request.podSandboxId) not found")
            }
            return CRI.UpdatePodSandboxResourcesResponse()
        }
        router.register(Methods.podSandboxStatus) { request, _ in
            guard let id = engine.records.sandboxes.id(request.podSandboxId), let record = engine.records.sandboxes[id]
            else {
                throw RuntimeError(.notFound, "sandbox \(request.podSandboxId) not found")
            }
            let info = request.verbose ? try await engine.verbose.info(of: record) : [:]
            return CRI.PodSandboxStatusResponse {
                $0.info = info
                $0.status = record.status
                $0.containersStatuses = engine.records.containers(ofSandbox: id).map(\.status)
                $0.timestamp = engine.context.now
            }
        }
        router.register(Methods.listPodSandbox) { request, _ in
            let filter = request.filter
            let state = filter.hasState ? filter.state.state : nil
            let records = engine.records.sandboxes.all(with: filter.labelSelector).filter { record in
                record.isComplete && record.id.hasPrefix(filter.id) && state ?? record.state == record.state
            }
            return CRI.ListPodSandboxResponse { $0.items = records.map(\.summary) }
        }
    }

    private func registerContainers(_ router: GRPCRouter) {
        let engine = self.engine
        router.register(Methods.createContainer) { request, _ in
            let id = try await engine.factory.createContainer(request)
            return CRI.CreateContainerResponse { $0.containerId = id }
        }
        router.register(Methods.startContainer) { request, _ in
            try await engine.containers.startContainer(request.containerId)
            return CRI.StartContainerResponse()
        }
        router.register(Methods.stopContainer) { request, _ in
            try await engine.containers.stopContainer(request.containerId, graceSeconds: request.timeout)
            return CRI.StopContainerResponse()
        }
        router.register(Methods.removeContainer) { request, _ in
            try await engine.containers.removeContainer(request.containerId)
            return CRI.RemoveContainerResponse()
        }
        router.register(Methods.containerStatus) { request, _ in
            let record = try Self.container(engine, request.containerId)
            let info = request.verbose ? try await engine.verbose.info(of: record) : [:]
            return CRI.ContainerStatusResponse {
                $0.status = record.status
                $0.info = info
            }
        }
        router.register(Methods.listContainers) { request, _ in
            let filter = request.filter
            let state = filter.hasState ? filter.state.state : nil
            let records = engine.records.containers.all(with: filter.labelSelector).filter { record in
                record.state != .creating && record.id.hasPrefix(filter.id)
                    && record.sandboxID.hasPrefix(filter.podSandboxId)
                    && state ?? record.state.wire == record.state.wire
            }
            return CRI.ListContainersResponse { $0.containers = records.map(\.summary) }
        }
        router.register(Methods.updateContainerResources) { request, _ in
            try await engine.containers.updateResources(request.containerId, request.linux)
            return CRI.UpdateContainerResourcesResponse()
        }
        router.register(Methods.reopenContainerLog) { request, _ in
            try await engine.containers.reopenLog(request.containerId)
            return CRI.ReopenContainerLogResponse()
        }
        router.register(Methods.execSync) { request, _ in
            try await engine.sessions.execSync(request)
        }
    }

    private static func container(_ engine: RuntimeEngine, _ prefix: String) throws -> ContainerRecord {
        guard let id = engine.records.containers.id(prefix), let record = engine.records.containers[id] else {
            throw RuntimeError(.notFound, "container \(prefix) not found")
        }
        return record
    }

    private func registerStats(_ router: GRPCRouter) {
        let engine = self.engine
        router.register(Methods.containerStats) { request, _ in
            let record = try Self.container(engine, request.containerId)
            let stats = try await engine.collector.stats(of: [record])[0]
            return CRI.ContainerStatsResponse { $0.stats = stats }
        }
        router.register(Methods.listContainerStats) { request, _ in
            let filter = request.filter
            let records = engine.records.containers.all(with: filter.labelSelector).filter { record in
                record.state == .running && record.id.hasPrefix(filter.id)
                    && record.sandboxID.hasPrefix(filter.podSandboxId)
            }
            let stats = try await engine.collector.stats(of: records)
            return CRI.ListContainerStatsResponse { $0.stats = stats }
        }
        router.register(Methods.podSandboxStats) { request, _ in
            guard let id = engine.records.sandboxes.id(request.podSandboxId), let record = engine.records.sandboxes[id]
            else {
                throw RuntimeError(.notFound, "sandbox \(request.podSandboxId) not found")
            }
            let stats = try await engine.collector.stats(of: [record])[0]
            return CRI.PodSandboxStatsResponse { $0.stats = stats }
        }
        router.register(Methods.listPodSandboxStats) { request, _ in
            let filter = request.filter
            let records = engine.records.sandboxes.all(with: filter.labelSelector).filter { record in
                record.isReady && record.id.hasPrefix(filter.id)
            }
            let stats = try await engine.collector.stats(of: records)
            return CRI.ListPodSandboxStatsResponse { $0.stats = stats }
        }
    }

    private func registerMetrics(_ router: GRPCRouter) {
        let engine = self.engine
        router.register(Methods.listMetricDescriptors) { _, _ in
            CRI.ListMetricDescriptorsResponse { $0.descriptors = MetricFamily.all.map(\.descriptor) }
        }
        router.register(Methods.listPodSandboxMetrics) { _, _ in
            let metrics = try await engine.collector.metrics(of: engine.records.sandboxes.all.filter(\.isReady))
            return CRI.ListPodSandboxMetricsResponse { $0.podMetrics = metrics }
        }
    }

    private func registerStreaming(_ router: GRPCRouter) {
        let engine = self.engine
        let streaming = self.streaming
        router.register(Methods.exec) { request, _ in
            _ = try engine.records.runningContainer(request.containerId)
            let url = try streaming.url(for: .exec(request))
            return CRI.ExecResponse { $0.url = url }
        }
        router.register(Methods.attach) { request, _ in
            _ = try engine.records.runningContainer(request.containerId)
            let url = try streaming.url(for: .attach(request))
            return CRI.AttachResponse { $0.url = url }
        }
        router.register(Methods.portForward) { request, _ in
            guard let id = engine.records.sandboxes.id(request.podSandboxId),
                engine.records.sandboxes[id]?.isReady == true
            else { throw RuntimeError(.failedPrecondition, "sandbox \(request.podSandboxId) is not running") }
            let url = try streaming.url(for: .portForward(request))
            return CRI.PortForwardResponse { $0.url = url }
        }
    }

    private func registerUnsupported(_ router: GRPCRouter) {
        router.register(Methods.checkpointContainer) { _, _ in
            throw RuntimeError(.unimplemented, "containers cannot be checkpointed")
        }
    }
}
