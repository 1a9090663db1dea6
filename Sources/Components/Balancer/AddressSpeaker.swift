internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Wire

/// Takes part in the election for the pool's addresses, and holds and announces those that this node wins.
///
/// It decides from the informers' caches, which keep their content while the API server is unavailable.
struct AddressSpeaker {
    /// The address lifetime, after which the kernel removes the addresses of a process that was killed or stopped.
    private static let lifetimeSeconds: UInt32 = 2
    private static let renewalInterval = Duration.milliseconds(350)
    /// The time for which an address that the kernel refused is left to the other nodes.
    private static let rejectionTime = Duration.seconds(10)
    private static let retryDelay = Duration.seconds(1)
    private static let ingressCheckInterval = Duration.seconds(1)
    private static let framesPerPassMax = 4096
    private static let byServiceAndFamily = ObjectIndex("service and family") { message in
        let slice = DiscoveryV1.EndpointSlice(underlying: message)
        guard !slice.endpoints.isEmpty, let service = slice.service else { return [] }
        return ["\(service)/\(slice.addressType)"]
    }

    private let context: BalancerContext
    private let slices: Informer<DiscoveryV1.EndpointSlice>
    private var eligible: Set<IPAddress> = []
    /// The addresses that this node may hold only while its ingress proxy runs.
    private var ingressAddresses: [IPAddress] = []
    private var ingressCheck: (isRunning: Bool, time: Instant)?
    private var held: [IPAddress: (floating: FloatingAddress, renewedAt: Instant)] = [:]
    private var refusedUntil: [IPAddress: Instant] = [:]

    init(_ context: BalancerContext) throws {
        self.context = context
        self.slices = try context.informers.informer(indexes: [Self.byServiceAndFamily])
        let name = context.agent.nodeName
        context.informers.transform(InformerScope(DiscoveryV1.EndpointSlice.resource)) { message in
            var slice = DiscoveryV1.EndpointSlice(underlying: message)
            // One endpoint stands for all ready ones. It has a node name if any of them is on this node.
            let ready = slice.endpoints.filter { $0.conditions.ready != false }
            let ownName = ready.contains { $0.nodeName == name } ? name : nil
            slice.endpoints = ready.isEmpty ? [] : [DiscoveryV1.Endpoint { $0.nodeName = ownName }]
            slice.metadata.managedFields = []
            return slice.underlying
        }
        self.slices.onChange { old, new in
            if old?.endpoints != new?.endpoints || old?.service != new?.service { context.services.noteChange() }
        }
    }

    /// Takes part for as long as it can, and then gives the addresses up. It is done when no Service has an address
    /// from the pool.
    mutating func pass() async -> ReconcileLoop.Next {
        guard !self.context.services.all.isEmpty else { return .done }
        do {
            try await self.takePart()
            return .atOnce
        } catch {
            self.context.agent.logger.failed(
                to: "use the node's link",
                cause: error,
                level: .error,
                logAfter: .zero,
                holdsUpLoop: true
            )
            return .afterPause(Self.retryDelay)
        }
    }

    /// Takes part in the election until the link fails, no Service is left or the task is cancelled.
    private mutating func takePart() async throws(SyscallError) {
        let clock = self.context.agent.clock
        let socket = try LinkSocket(on: self.link(), receiving: AddressClaims.etherType)
        var election = AddressElection(node: self.context.agent.nodeName)
        defer { self.carryOut(election.pass(eligible: [], heard: [], now: clock.steady()), by: socket) }
        self.context.services.noteChange()
        repeat {
            if self.context.services.takeChange() {
                let services = self.context.services.all
                if services.isEmpty { return }
                self.read(services)
            }
            var heard: [AddressClaims] = []
            for _ in 0..<Self.framesPerPassMax {
                guard let frame = try socket.receive() else { break }
                if let heartbeat = AddressClaims(frame: frame) { heard.append(heartbeat) }
            }
            self.context.agent.logger.succeeded(to: "use the node's link")
            let now = clock.steady()
            self.refusedUntil = self.refusedUntil.filter { $0.value > now }
            let unserved = self.unservedAddresses(now: now)
            let eligible = self.eligible.subtracting(self.refusedUntil.keys).subtracting(unserved)
            self.carryOut(election.pass(eligible: eligible, heard: heard, now: now), by: socket)
        } while (try? await clock.tick(every: AddressElection.interval)) != nil
    }

    /// Finds the addresses that this node may hold: those at which it can serve all Services.
    private mutating func read(_ services: [CoreV1.Service]) {
        self.eligible = []
        self.ingressAddresses = []
        guard self.context.node?.isExcludedFromLoadBalancers == false else { return }
        var barred: Set<IPAddress> = []
        for service in services {
            let key = ObjectKey(service.metadata)
            let addresses = service.status.loadBalancer.ingress.compactMap { IPAddress($0.ip) }
            if key == self.context.agent.ingress?.service { self.ingressAddresses = addresses }
            guard service.spec.externalTrafficPolicy == .local else {
                self.eligible.formUnion(addresses)
                continue
            }
            for address in addresses {
                // A Service without any ready endpoint must not take the address from those that share it.
                let endpoints = self.slices.list(by: Self.byServiceAndFamily, "\(key)/\(address.family.rawValue)")
                    .flatMap(\.endpoints)
                if endpoints.contains(where: { $0.nodeName != nil }) {
                    self.eligible.insert(address)
                } else if !endpoints.isEmpty {
                    barred.insert(address)
                }
            }
        }
        self.eligible.subtract(barred)
    }

    /// Returns the addresses of the ingress unless this node's proxy runs.
    private mutating func unservedAddresses(now: Instant) -> [IPAddress] {
        guard !self.ingressAddresses.isEmpty, let ingress = self.context.agent.ingress else { return [] }
        if self.ingressCheck.map({ now - $0.time >= Self.ingressCheckInterval }) ?? true {
            self.ingressCheck = (ingress.isRunning(), now)
        }
        return self.ingressCheck?.isRunning == true ? [] : self.ingressAddresses
    }

    private mutating func carryOut(_ outcome: AddressElection.Outcome, by socket: LinkSocket) {
        for (address, former) in self.held where outcome.held[address] == nil {
            // If this fails, the address expires at the end of its lifetime.
            try? former.floating.release()
            self.held[address] = nil
            self.context.agent.logger.info("released a load balancer's address", metadata: [LogKey.name: "\(address)"])
        }
        // A frame that a busy link drops is a lost heartbeat; a link that is down shows in `receive`.
        for frame in outcome.heartbeat.frames {
            try? socket.send(frame, etherType: AddressClaims.etherType, to: LinkSocket.broadcast)
        }
        // The link is looked up again, because announcements carry its hardware address.
        let link = outcome.held.count > self.held.count ? try? self.link() : nil
        let now = self.context.agent.clock.steady()
        for (address, isAnnounced) in outcome.held {
            let former = self.held[address]
            guard former.map({ now - $0.renewedAt >= Self.renewalInterval }) ?? true else { continue }
            do {
                let floating = try former?.floating ?? FloatingAddress(address, on: link ?? self.link())
                try floating.hold(seconds: Self.lifetimeSeconds)
                if isAnnounced { try? floating.announce(by: socket) }
                self.held[address] = (floating, now)
                guard former == nil else { continue }
                self.context.agent.logger.succeeded(to: "hold a load balancer's address", "\(address)")
                self.context.agent.logger.info(
                    "holding a load balancer's address",
                    metadata: [LogKey.name: "\(address)"]
                )
            } catch {
                self.refusedUntil[address] = now + Self.rejectionTime
                self.context.agent.logger.failed(
                    to: "hold a load balancer's address",
                    "\(address)",
                    cause: error,
                    level: .error,
                    logAfter: .zero
                )
            }
        }
    }

    private func link() throws(SyscallError) -> HostLinks.Link {
        let address = self.context.agent.nodeAddress
        guard let link = try HostLinks().link(withAddress: address) else {
            throw SyscallError(call: "find the link of", object: address, errno: ErrorNumber.noEntry)
        }
        return link
    }
}
