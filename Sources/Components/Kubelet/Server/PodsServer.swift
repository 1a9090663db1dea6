internal import Core
internal import KubernetesAPI
internal import Linux
internal import Logging
internal import RPC
internal import Synchronization
internal import Transport

/// The pods API, which tells agents on the node of its pods without the API server (KEP-4188). State: `Mutex`.
final class PodsServer: Sendable {
    private let context: KubeletContext
    private let pods: PodManager
    /// Kubernetes' rate limit, which all clients share and which does not count watches.
    private let tokens = Mutex(TokenBuckets(rate: 100, size: 10, countMax: 1))

    init(context: KubeletContext, pods: PodManager) {
        self.context = context
        self.pods = pods
    }

    /// Serves on `pods-api/pods-api.sock` in the kubelet's directory until cancelled.
    func run() async throws {
        let directory = "\(self.context.configuration.rootDirectory)/pods-api"
        try await FileThreads.run { try Files.makeDirectories(directory, mode: 0o750) }
        let server = try HTTPServer(
            addresses: [.unix(path: "\(directory)/pods-api.sock")],
            logger: self.context.logger,
            handler: self.makeRouter()
        )
        try await server.bind()
        try await server.run()
    }

    func makeRouter() -> GRPCRouter {
        let router = GRPCRouter()
        let all = self.counter("pod_requests_total", "Calls")
        let lists = self.counter("pod_requests_list_total", "ListPods calls")
        let gets = self.counter("pod_requests_get_total", "GetPod calls")
        let watches = self.counter("pod_requests_watch_total", "WatchPods calls")
        let drops = self.context.metrics.counter(
            "kubelet_pod_watch_events_dropped_total",
            help: "Events that a watcher of the pods API was too slow for."
        )
        router.register(PodsAPI.PodsService.listPods) { _, _ in
            try self.takeToken()
            return try await self.answer(countingIn: [all, lists]) {
                PodsAPI.ListPodsResponse { $0.pods = self.pods.reportedPods.map { $0.protobuf() } }
            }
        }
        router.register(PodsAPI.PodsService.getPod) { request, _ in
            try self.takeToken()
            return try await self.answer(countingIn: [all, gets]) {
                guard let pod = self.pods.reportedPod(uid: request.podUid) else {
                    throw GRPCStatus(.notFound, "pod with UID \(request.podUid) not found")
                }
                return PodsAPI.GetPodResponse { $0.pod = pod.protobuf() }
            }
        }
        router.registerServerStreaming(PodsAPI.PodsService.watchPods) { _, _, writer in
            try await self.answer(countingIn: [all, watches]) {
                try await self.watch(writer)
                try Task.checkCancellation()
                drops.add()
                throw GRPCStatus(.resourceExhausted, "watch client channel closed")
            }
        }
        return router
    }

    /// Returns when the call is cancelled, or the client has fallen too far behind.
    private func watch(_ writer: RPCWriter<PodsAPI.WatchPodsEvent>) async throws {
        func send(_ type: PodsAPI.EventType, _ pod: CoreV1.Pod?) async throws {
            var event = PodsAPI.WatchPodsEvent { $0.type = type }
            if let pod { event.pod = pod.protobuf() }
            try await writer.write(event)
        }
        try await self.pods.feed.watch(from: { self.pods.reportedPods }) { pods, events in
            for pod in pods { try await send(.added, pod) }
            try await send(.initialSyncComplete, nil)
            for await event in events { try await send(event.type, event.pod) }
        }
    }

    private func takeToken() throws(GRPCStatus) {
        guard self.tokens.withLock({ $0.take(from: "", now: self.context.clock.steady()) }) else {
            throw GRPCStatus(.resourceExhausted, "rejected by rate limit")
        }
    }

    /// Answers a call and counts it. Until all pods are known it fails, or a client would take the others for deleted.
    private func answer<Answer>(countingIn counters: [Metric<Int>], _ body: () async throws -> Answer) async throws
        -> Answer
    {
        var code = GRPCCode.ok
        defer { for counter in counters { counter.add(to: ["v1alpha1", code.name]) } }
        do {
            guard self.pods.knowsAllPods else { throw GRPCStatus(.failedPrecondition, "Kubelet is initializing") }
            return try await body()
        } catch {
            code = GRPCStatus(mapping: error).code
            throw error
        }
    }

    private func counter(_ name: String, _ subject: String) -> Metric<Int> {
        self.context.metrics.counter(
            "kubelet_" + name,
            help: "\(subject) to the pods API.",
            labels: ["server_api_version", "status_code"]
        )
    }
}
