internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs

/// Registers the node and keeps its status up to date: at once when it changes, every five minutes when it does not.
struct NodeReporter: Sendable {
    let client: KubernetesClient
    let informer: Informer<CoreV1.Node>
    let context: KubeletContext
    let pressure: NodePressureState
    let shutdown: ShutdownState
    let statusWakeup: WakeupSignal
    let resources: ResourceManager?
    let machine: MachineFacts
    let runtimeVersion: String
    let recorder: EventRecorder
    let lease: NodeLease
    /// The port of the kubelet's server; 0 for none.
    let port: Int

    private static let checkInterval = Duration.seconds(10)
    private static let reportInterval = Duration.seconds(300)

    private var configuration: Kubelet.Configuration { self.context.configuration }

    /// Creates the Node or adopts the existing one; if registration is off, waits for the Node to appear. Retries until
    /// it succeeds or the task is cancelled.
    func register() async {
        var backoff = Backoff(first: .milliseconds(100), max: .seconds(7))
        while !Task.isCancelled {
            do {
                try await self.report(self.builder(), isForced: true, isRegistration: true)
                self.context.logger.succeeded(to: "register node", self.context.node.name)
                return
            } catch {
                self.context.logger.failed(to: "register node", self.context.node.name, cause: error, holdsUpLoop: true)
                try? await self.context.clock.sleep(for: backoff.next())
            }
        }
    }

    /// Reports until cancelled.
    func run() async {
        var lastReport = self.context.clock.steady()
        // After a write or a failure the cache may lag, so the next check asks the API server.
        var trustsCache = false
        while !Task.isCancelled {
            await self.statusWakeup.wait(orTickEvery: Self.checkInterval, on: self.context.clock)
            guard !Task.isCancelled else { return }
            do {
                let isDue = self.lease.isLost || self.context.clock.steady() - lastReport >= Self.reportInterval
                let builder = await self.builder()
                if !isDue, trustsCache, self.isUpToDate(builder) { continue }
                let didWrite = try await self.report(builder, isForced: isDue)
                if didWrite { lastReport = self.context.clock.steady() }
                trustsCache = !didWrite
                self.context.logger.succeeded(to: "update node status", self.context.node.name)
            } catch {
                trustsCache = false
                self.context.logger.failed(
                    to: "update node status",
                    self.context.node.name,
                    cause: error,
                    holdsUpLoop: true
                )
            }
        }
    }

    /// - Returns: whether there was something to write.
    @discardableResult
    private func report(_ builder: NodeStatusBuilder, isForced: Bool, isRegistration: Bool = false) async throws -> Bool
    {
        var node = try await self.existingNode(
            builder,
            mayCreate: isRegistration || self.configuration.restoresDeletedNode
        )
        let now = self.context.clock.now()
        let metadata = builder.metadata(after: node.metadata, isRegistration: isRegistration)
        if self.configuration.registersNode, metadata != node.metadata {
            node.metadata = metadata
            node = try await self.client.update(node)
        }
        let status = builder.status(previous: node.status, now: now)
        guard isForced || Self.differs(status, from: node.status) else { return false }
        let events = Self.events(of: node, becoming: status)
        node.status = status
        try await self.client.updateStatus(node)
        for (type, reason, message) in events {
            self.recorder.record(self.context.nodeReference, type, reason: reason, message: message)
        }
        return true
    }

    /// True if the node in the informer's cache needs no update, which spares the API server a request.
    private func isUpToDate(_ builder: NodeStatusBuilder) -> Bool {
        guard let node = self.informer.get(ObjectKey(name: self.configuration.nodeName)) else { return false }
        return builder.metadata(after: node.metadata, isRegistration: false) == node.metadata
            && !Self.differs(builder.status(previous: node.status, now: self.context.clock.now()), from: node.status)
    }

    private func existingNode(_ builder: NodeStatusBuilder, mayCreate: Bool) async throws -> CoreV1.Node {
        do {
            return try await self.client.get(name: self.configuration.nodeName)
        } catch let error as StatusError where error.isNotFound && mayCreate && self.configuration.registersNode {
            var node = builder.node()
            node.status = builder.status(previous: CoreV1.NodeStatus(), now: self.context.clock.now())
            return try await self.client.create(node)
        }
    }

    private static func isReady(_ status: CoreV1.NodeStatus) -> Bool {
        status.isReady
    }

    /// Returns the events that announce a node's new status.
    static func events(of node: CoreV1.Node, becoming status: CoreV1.NodeStatus)
        -> [(type: EventType, reason: String, message: String)]
    {
        var events: [(type: EventType, reason: String, message: String)] = []
        let name = node.metadata.name
        let bootID = status.nodeInfo.bootID
        if let former = node.status.nodeInfo.bootID.nonEmpty, former != bootID {
            events.append((.warning, "Rebooted", "Node \(name) has been rebooted, boot id: \(bootID)"))
        }
        if Self.isReady(node.status) != Self.isReady(status) {
            let state = Self.isReady(status) ? "NodeReady" : "NodeNotReady"
            events.append((.normal, state, "Node \(name) status is now: \(state)"))
        }
        return events
    }

    /// True if the statuses differ in more than their timestamps.
    private static func differs(_ status: CoreV1.NodeStatus, from old: CoreV1.NodeStatus) -> Bool {
        func timeless(_ status: CoreV1.NodeStatus) -> CoreV1.NodeStatus {
            var status = status
            status.conditions = status.conditions.map { condition in
                var condition = condition
                condition.lastHeartbeatTime = MetaV1.Time()
                return condition
            }
            return status
        }
        return timeless(status) != timeless(old)
    }

    private func builder() async -> NodeStatusBuilder {
        let root = self.configuration.rootDirectory
        let system = self.context.system
        let disk = try? await FileThreads.run {
            try? Files.makeDirectories(root)
            return (usage: try? system.usage(ofFileSystemAt: root), volumesInUse: VolumesInUse(below: root))
        }
        if let failure = disk?.volumesInUse.failure {
            self.context.logger.failed(to: "read the records of volumes", root, cause: failure)
        } else {
            self.context.logger.succeeded(to: "read the records of volumes", root)
        }
        let runtime: Result<CRI.StatusResponse, CRIError>
        do throws(CRIError) {
            runtime = .success(try await self.context.cri.status())
        } catch {
            runtime = .failure(error)
        }
        return NodeStatusBuilder(
            configuration: self.configuration,
            machine: self.machine,
            diskBytes: disk?.usage?.capacityBytes ?? 0,
            pressures: self.pressure.pressures,
            runtimeProblem: Self.problem(runtime),
            isShuttingDown: self.shutdown.isShuttingDown,
            runtimeVersion: self.runtimeVersion,
            runtime: try? runtime.get(),
            images: (try? await self.context.cri.listImages()) ?? [],
            port: self.port,
            volumesInUse: disk?.volumesInUse,
            devices: self.resources?.devices.amounts ?? [:]
        )
    }

    /// The reason why the runtime is not ready to run pods.
    private static func problem(_ runtime: Result<CRI.StatusResponse, CRIError>) -> String? {
        switch runtime {
        case .success(let response):
            let broken = response.status.conditions.filter { !$0.status }
            guard !broken.isEmpty else { return nil }
            return broken.map { condition in
                let words = condition.type == "NetworkReady" ? "container runtime network not ready: " : ""
                return "\(words)\(condition.type)=false reason:\(condition.reason) message:\(condition.message)"
            }.joined(separator: ", ")
        case .failure(let error):
            return "[container runtime status check may not have completed yet: \(error)]"
        }
    }
}
