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
                let balanced = BalancedServices(services, source: source)
                group.addPart(source.rawValue) {
                    while true {
                        try Task.checkCancellation()
                        await balanced.wakeup.wait()
                        if !balanced.all.isEmpty { try await self.serve(balanced, seed: seed) }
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
        let speaker = services.source == .pool ? try AddressSpeaker(context) : nil
        await withTaskGroup(of: Void.self) { group in
            group.addTask { try? await informers.run() }
            await informers.waitForSync()
            if var speaker { await speaker.run() } else { await PortReporter(context: context).run() }
            group.cancelAll()
        }
    }
}

/// The Services whose addresses have one source, and a signal for every change that affects them.
final class BalancedServices: Sendable {
    let source: BalancerAddressSource
    /// Signalled by every change.
    let wakeup = WakeupSignal()
    private let informer: Informer<CoreV1.Service>
    private let hasChanged = Atomic(false)

    init(_ informer: Informer<CoreV1.Service>, source: BalancerAddressSource) {
        self.informer = informer
        self.source = source
        informer.onChange { [weak self] _, _ in self?.noteChange() }
    }

    var all: [CoreV1.Service] { self.informer.list().filter { BalancerAddressSource(of: $0) == self.source } }

    func noteChange() {
        self.hasChanged.store(true, ordering: .releasing)
        self.wakeup.signal()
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
