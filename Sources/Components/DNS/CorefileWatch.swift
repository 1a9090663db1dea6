internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Synchronization
internal import Transport
internal import Wire

/// Keeps the server's settings in sync with the ConfigMap `kube-system/coredns`, records events for its problems, and
/// serves metrics where the Corefile or the configuration asks for them.
struct CorefileWatch: Sendable {
    /// The maximum number of problems in one event.
    private static let problemsMax = 8

    private let responder: QueryResponder
    private let addresses: [IPAddress]
    private let standardPlace: Corefile.MetricsAddress?
    private let client: KubernetesClient
    private let events: EventRecorder
    private let logger: Logger

    init(responder: QueryResponder, configuration: DNSConfiguration, client: KubernetesClient, logger: Logger) {
        self.responder = responder
        self.addresses = configuration.addresses
        self.standardPlace = configuration.metricsAddress.map { .init(host: $0, port: DNSConfiguration.metricsPort) }
        self.client = client
        self.logger = logger
        let host = configuration.nodeName
        let clock = responder.clock
        self.events = EventRecorder(client: client, component: "dns", host: host, clock: clock, logger: logger)
    }

    /// Watches until cancelled.
    func run(seed: UInt64) async throws {
        let clock = self.responder.clock
        let informers = SharedInformers(client: self.client, clock: clock, seed: seed, logger: self.logger)
        let (changes, change) = AsyncStream.makeStream(of: CoreV1.ConfigMap?.self, bufferingPolicy: .bufferingNewest(1))
        try informers.informer(CoreV1.ConfigMap.self, namespace: "kube-system", fieldSelector: "metadata.name=coredns")
            .onChange { _, new in change.yield(new) }
        // No change is reported while there is no ConfigMap.
        change.yield(nil)
        async let _ = informers.run()
        async let _ = self.events.run()
        await withTaskGroup(of: Void.self) { group in
            var served: (address: Corefile.MetricsAddress, stop: AsyncStream<Never>.Continuation)?
            for await configMap in changes {
                self.apply(configMap)
                let asked = self.responder.service.withLock { $0.corefile.metrics }
                let wanted = asked ?? self.standardPlace
                guard wanted != served?.address else { continue }
                served?.stop.finish()
                await group.waitForAll()
                served = nil
                guard let wanted else { continue }
                let (stopped, stop) = AsyncStream<Never>.makeStream()
                served = (wanted, stop)
                group.addTask {
                    async let _ = self.serveMetrics(at: wanted, askedBy: asked == nil ? nil : configMap)
                    for await _ in stopped {}
                }
            }
        }
    }

    private func apply(_ configMap: CoreV1.ConfigMap?) {
        guard let configMap, let text = configMap.data["Corefile"] else {
            if let configMap { self.warn(configMap, reason: "InvalidCorefile", "there is no key Corefile") }
            return self.responder.service.withLock { $0.configure(.standard) }
        }
        do {
            let reader = try CorefileReader(text)
            self.responder.service.withLock { $0.configure(reader.corefile) }
            guard !reader.problems.isEmpty else { return }
            let message = reader.problems.prefix(Self.problemsMax).joined(separator: "; ")
            self.warn(configMap, reason: "UnsupportedDirective", message)
        } catch {
            self.responder.service.withLock { $0.metrics.failedReloads += 1 }
            let message = "line \(error.line): \(error.reason); the former settings stay"
            self.warn(configMap, reason: "InvalidCorefile", message)
        }
    }

    private func warn(_ configMap: CoreV1.ConfigMap, reason: String, _ message: String) {
        self.logger.warning("the Corefile is not followed in full", metadata: [LogKey.error: "\(message)"])
        self.events.record(configMap, .warning, reason: reason, message: message)
    }

    private func serveMetrics(at place: Corefile.MetricsAddress, askedBy configMap: CoreV1.ConfigMap?) async {
        let hosts = place.host.map { [$0] } ?? self.addresses.map(\.description)
        var server = PageServer(at: hosts.map { .tcp(host: $0, port: place.port) }) { path, _ in
            guard path == "/metrics" else { return .notFound }
            let (metrics, counts) = self.responder.service.withLock { ($0.metrics, $0.cacheCounts) }
            var page = metrics.page(cacheCounts: counts)
            page.addProcess()
            return PageServer.Page(page)
        }
        if let configMap {
            server.didFail = { self.warn(configMap, reason: "MetricsNotServed", "prometheus: \($0)") }
        }
        await server.run(clock: self.responder.clock, logger: self.logger)
    }
}
