internal import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Synchronization
internal import Wire

/// The node agent for Martlet's own load balancers. Until a Service has one, it runs nothing but a single watch.
package struct BalancerAgent: Sendable {
    let nodeName: String
    let nodeAddress: String
    let client: KubernetesClient
    let clock: any WallClock
    let logger: Logger
    /// The Service that the nodes' ingress proxies answer for, and a check that this node's is running.
    package var ingress: (service: ObjectKey, isRunning: @Sendable () -> Bool)?
    /// The ports that are never reported as free.
    package var ownPorts: [Int] = []

    /// An agent that holds addresses on the link of `nodeAddress`. Its client must be allowed to read Services and
    /// EndpointSlices, and to read and patch the Node.
    package init(
        nodeName: String,
        nodeAddress: String,
        client: KubernetesClient,
        clock: any WallClock,
        logger: Logger
    ) {
        self.nodeName = nodeName
        self.nodeAddress = nodeAddress
        self.client = client
        self.clock = clock
        self.logger = logger
    }

    /// Runs until cancelled.
    package func run(seed: UInt64) async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let services = try informers.informer(CoreV1.Service.self, fieldSelector: "spec.type=LoadBalancer")
        try await withThrowingTaskGroup(of: Void.self) { group in
            for source in BalancerAddressSource.allCases {
                let balanced = BalancedServices(services, source: source, clock: self.clock)
                group.addPart(source.rawValue) {
                    try await balanced.loop.run {
                        if !balanced.all.isEmpty { try await self.serve(balanced, seed: seed) }
                        return .onChange
                    }
                }
            }
            group.addPart("informers") { try await informers.run() }
            try await group.next()
        }
    }

    /// Returns when the last of the Services is gone.
    private func serve(_ services: BalancedServices, seed: UInt64) async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let context = try BalancerContext(agent: self, services: services, informers: informers)
        if services.source == .pool {
            var speaker = try AddressSpeaker(context)
            try await services.loop.run("address speaker", with: informers) { await speaker.pass() }
        } else {
            var reporter = PortReporter(context)
            try await services.loop.run("port reporter", with: informers) { await reporter.pass() }
        }
    }
}

/// The Services whose addresses have one source, and a loop that every change to them wakes.
final class BalancedServices: Sendable {
    let source: BalancerAddressSource
    let loop: ReconcileLoop
    private let informer: Informer<CoreV1.Service>
    private let hasChanged = Atomic(false)

    init(_ informer: Informer<CoreV1.Service>, source: BalancerAddressSource, clock: any WallClock) {
        self.loop = ReconcileLoop(clock: clock)
        self.informer = informer
        self.source = source
        informer.onChange { [weak self] _, _ in self?.noteChange() }
    }

    var all: [CoreV1.Service] { self.informer.list().filter { BalancerAddressSource(of: $0) == self.source } }

    func noteChange() {
        self.hasChanged.store(true, ordering: .releasing)
        self.loop.noteChange()
    }

    /// Returns true if there was a change since the last call.
    func takeChange() -> Bool { self.hasChanged.exchange(false, ordering: .acquiring) }
}

/// The informers that run only while there are such Services.
struct BalancerContext: Sendable {
    let agent: BalancerAgent
    let services: BalancedServices
    let informers: SharedInformers
    private let nodes: Informer<CoreV1.Node>

    init(agent: BalancerAgent, services: BalancedServices, informers: SharedInformers) throws {
        self.agent = agent
        self.services = services
        self.informers = informers
        self.nodes = try informers.informer(fieldSelector: "metadata.name=\(agent.nodeName)")
        self.nodes.onChange { _, _ in services.noteChange() }
    }

    var node: CoreV1.Node? { self.nodes.get(ObjectKey(name: self.agent.nodeName)) }
}
