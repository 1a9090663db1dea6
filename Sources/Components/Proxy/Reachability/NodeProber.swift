package import Core
internal import Documents
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Logs
internal import Synchronization
internal import Wire

/// Pings the gateways of other nodes' pods, and keeps `UnreachableNodes`. The pings take the path of the pods' packets
/// and are answered by the kernel, so the result depends neither on the control plane nor on the peer's processes.
///
/// State: `Mutex` for the suspects to report; the detector belongs to `run`'s own task.
package final class NodeProber: Sendable {
    /// The annotation in which a Node names its suspects, separated by commas.
    private static let suspectsAnnotation = "martlet.io/unreachable-nodes"
    private static let interval = Duration.seconds(2)

    private let nodeName: String
    private let unreachable: UnreachableNodes
    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger
    private let events: EventRecorder
    private let haveNodesChanged = Atomic(true)
    private let suspects = Mutex<[String]>([])
    private let reportIsDue = WakeupSignal()

    /// - Parameter client: may patch the node's own Node, and write events.
    package init(
        nodeName: String,
        unreachable: UnreachableNodes,
        client: KubernetesClient,
        clock: any WallClock,
        logger: Logger
    ) {
        self.nodeName = nodeName
        self.unreachable = unreachable
        self.client = client
        self.clock = clock
        self.logger = logger
        self.events = EventRecorder(
            client: client,
            component: "node-prober",
            host: nodeName,
            clock: clock,
            logger: logger
        )
    }

    func noteChange() { self.haveNodesChanged.store(true, ordering: .releasing) }

    /// Probes until cancelled. Writes to the API have tasks of their own, because the API server may be the dead node.
    func run(nodes: Informer<CoreV1.Node>, network: PodRouter.Configuration) async throws {
        async let _ = self.events.run()
        async let _ = self.reportSuspects()
        defer { self.unreachable.replace(with: []) }
        var detector = FailureDetector()
        while true {
            let own = nodes.get(ObjectKey(name: self.nodeName))
            if let own, self.haveNodesChanged.exchange(false, ordering: .acquiring) {
                detector.update(nodes.list().compactMap { Self.peer($0, in: network) }, ownUID: own.metadata.uid)
            }
            let requests = detector.targets.compactMapValues(self.ping)
            try await self.clock.tick(every: Self.interval)
            for (name, request) in requests { detector.didProbe(name, isAnswered: request.isAnswered) }
            self.publish(detector)
            let suspects = detector.suspects
            self.suspects.withLock { $0 = suspects }
            if let own, Self.suspects(of: own) != suspects { self.reportIsDue.signal() }
        }
    }

    private func ping(_ peer: FailureDetector.Peer) -> EchoRequest? {
        do {
            let request = try EchoRequest(to: peer.address)
            self.logger.succeeded(to: "probe node", peer.name)
            return request
        } catch {
            self.logger.failed(to: "probe node", peer.name, cause: error)
            return nil
        }
    }

    private func publish(_ detector: FailureDetector) {
        let old = self.unreachable.names
        let new = detector.unreachable
        guard old != new else { return }
        self.unreachable.replace(with: new)
        for name in old.subtracting(new).sorted() {
            self.logger.info("no longer avoiding a node's endpoints", metadata: [LogKey.name: "\(name)"])
        }
        for name in new.subtracting(old).sorted() {
            self.logger.warning("a node does not answer: avoiding its endpoints", metadata: [LogKey.name: "\(name)"])
            guard detector.witnessed.contains(name) else { continue }
            let message =
                "Node \(self.nodeName) gets no answer from the pod network of \(name), and avoids its endpoints"
            self.events.record(
                CoreV1.ObjectReference(node: name),
                .warning,
                reason: "NodeUnreachable",
                message: message
            )
        }
    }

    private func reportSuspects() async {
        while true {
            await self.reportIsDue.wait()
            if Task.isCancelled { return }
            let text = self.suspects.withLock { $0.joined(separator: ",") }
            let value = text.nonEmpty.map(JSONValue.string) ?? .null
            let patch: JSONValue = ["metadata": ["annotations": [Self.suspectsAnnotation: value]]]
            do {
                try await self.client.patch(
                    CoreV1.Node.self,
                    name: self.nodeName,
                    patchType: .merge,
                    bytes: patch.encoded
                )
                self.logger.succeeded(to: "report unreachable nodes")
            } catch {
                self.logger.failed(to: "report unreachable nodes", cause: error)
            }
        }
    }

    private static func peer(_ node: CoreV1.Node, in network: PodRouter.Configuration) -> FailureDetector.Peer? {
        guard let gateway = network.podRanges(of: node).first?.address(at: 1) else { return nil }
        let ready = node.status.conditions.first { $0.type == .ready }
        return FailureDetector.Peer(
            name: node.metadata.name,
            uid: node.metadata.uid,
            address: gateway,
            isReady: ready?.status == .true,
            heartbeat: ready?.lastHeartbeatTime.seconds ?? 0,
            suspects: Self.suspects(of: node)
        )
    }

    private static func suspects(of node: CoreV1.Node) -> [String] {
        let names = node.metadata.annotations[Self.suspectsAnnotation]?.split(separator: ",") ?? []
        return names.prefix(FailureDetector.witnessCount).map(String.init)
    }
}
