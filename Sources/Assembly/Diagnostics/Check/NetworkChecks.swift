internal import Blocking
internal import Core
internal import Lifecycle
internal import Linux
internal import Node
internal import NodeConfiguration
internal import Proxy
internal import Reporting

/// Tries the pod network from inside one pod of this node. The sockets are made in the pod's network namespace, so
/// their packets take the same way as those of a container.
struct NetworkChecks: Sendable {
    /// A pod on another node. Its kernel answers, so it needs no program.
    struct Remote: Sendable {
        var node: String
        var nodeAddress: IPAddress?
        var addresses: [IPAddress]
    }

    /// The port at which a pod listens: the sample's, or the one that the check has made.
    static let port = SampleImage.port
    private static let shortTimeout = Duration.seconds(2)

    let pod: PodNamespace
    let causes: NetworkCauses
    /// The time that routes, rules and records have to come into effect.
    var timeout = Duration.seconds(6)

    private var options: ClusterOptions { self.causes.options }

    private func failure(_ kind: NetworkProbe.Kind, _ address: IPAddress, timeout: Duration? = nil) async -> String? {
        await NetworkProbe(kind, address).failure(from: self.pod, timeout: timeout ?? self.timeout)
    }

    /// Connects to a pod of the same node that listens at `port`, and to a Service.
    func local(_ neighbours: [IPAddress], service: IPAddress?, servicePort: Int) async -> [CheckResult] {
        async let direct = neighbours.mapAtOnce { address in
            await self.failure(.connection(port: Self.port), address).map {
                self.causes.neighbour(address, failure: $0)
            }
        }
        var failure: String?
        if let service { failure = await self.failure(.connection(port: servicePort), service) }
        let findings = await direct.compactMap(\.self)
        let first = CheckResult("pod to pod", neighbours.map(\.description).joined(separator: ", "), findings: findings)
        guard let service else { return [first] }
        let finding = failure.map { self.causes.service(service, failure: $0, podsAnswer: findings.isEmpty) }
        return [first, CheckResult("Service", "\(service)", finding: finding)]
    }

    func across(_ remotes: [Remote]) async -> CheckResult {
        guard !remotes.isEmpty else {
            return CheckResult("pod to pod across nodes", skipped: "no other node is ready and runs a pod")
        }
        let findings = await remotes.mapAtOnce { remote -> Finding? in
            for address in remote.addresses {
                // A firewall that rejects TCP looks like a pod that refuses it, and many let only ICMP through.
                let kinds: [NetworkProbe.Kind] = [.knock(port: Self.port), .echo()]
                let failures = await kinds.mapAtOnce { await self.failure($0, address) }
                if let failure = failures.compactMap(\.self).first {
                    return await self.finding(of: remote, at: address, failure: failure)
                }
            }
            return nil
        }
        let names = remotes.count > 4 ? "\(remotes.count) nodes" : remotes.map(\.node).joined(separator: ", ")
        return CheckResult("pod to pod across nodes", names, findings: findings.compactMap(\.self))
    }

    private func finding(of remote: Remote, at address: IPAddress, failure: String) async -> Finding {
        let probe = remote.nodeAddress.map { NetworkProbe(.echo(), $0) }
        var nodeAnswers = await probe?.failure(from: nil, timeout: .zero) == nil
        if !nodeAnswers, let node = remote.nodeAddress {
            let kubelet = NetworkProbe(.knock(port: self.options.kubelet.port), node)
            nodeAnswers = await kubelet.failure(from: nil, timeout: .zero) == nil
        }
        let routes = (try? KernelRoutes.destinations(address.family, link: self.options.tunnelName)) ?? []
        let isTunnelled = routes.contains { $0.contains(address) }
        return self.causes.remote(
            remote.node,
            at: address,
            failure: failure,
            isTunnelled: isTunnelled,
            nodeAnswers: nodeAnswers
        )
    }

    func dns() async -> CheckResult {
        guard !self.options.skips(.dns), let service = IPAddress(self.options.dnsServiceAddress),
            let server = IPAddress(self.options.nodeAddress)
        else { return CheckResult("DNS", skipped: "Martlet's DNS server is off") }
        let name = "kubernetes.default.svc.\(self.options.networking.dnsDomain)"
        guard let failure = await self.failure(.lookup(name), service) else {
            return CheckResult("DNS", name, finding: nil)
        }
        let direct = await self.failure(.knock(port: self.options.dns.port), server, timeout: .zero)
        return CheckResult("DNS", finding: self.causes.dns(name, failure: failure, serverAnswers: direct == nil))
    }

    /// Asks the questions that the host got answers to.
    func egress(_ targets: ProbeTargets) async -> CheckResult {
        let probes = targets.answered.filter { probe in
            self.pod.addresses.contains { $0.family == probe.address.family }
        }
        guard !probes.isEmpty else {
            return CheckResult("egress", skipped: "no gateway or name server answers the node itself")
        }
        let findings = await probes.mapAtOnce { probe in
            await probe.failure(from: self.pod, timeout: Self.shortTimeout).map {
                self.causes.egress(probe.address, failure: $0)
            }
        }
        let names = Set(probes.map(\.address.description)).sorted().joined(separator: ", ")
        return CheckResult("egress", names, finding: findings.compactMap(\.self).first)
    }

    /// Sends packets as large as the pod's link allows to each place that answers small ones.
    func mtu(to places: [(name: String, address: IPAddress)]) async -> CheckResult {
        let own = self.pod.addresses.first?.description ?? ""
        let link = try? await NetworkProbe.onThread(in: self.pod) { try HostLinks().link(withAddress: own) }
        guard let mtu = link?.mtu else { return CheckResult("MTU", skipped: "the pod's link was not found") }
        let results = await places.mapAtOnce {
            await Self.largePackets(mtu, from: self.pod, to: $0, causes: self.causes)
        }
        guard results.contains(where: \.isTried) else {
            return CheckResult("MTU", skipped: "nothing answers small packets")
        }
        return CheckResult("MTU", "\(mtu) bytes", findings: results.compactMap(\.finding))
    }

    /// Sends a large packet to a place, if that answers a small one.
    /// - Parameter pod: the pod to send from; nil for the host.
    static func largePackets(
        _ mtu: Int,
        from pod: PodNamespace?,
        to place: (name: String, address: IPAddress),
        causes: NetworkCauses
    ) async -> (isTried: Bool, finding: Finding?) {
        @Sendable func passes(_ kind: NetworkProbe.Kind, timeout: Duration = .zero) async -> Bool {
            await NetworkProbe(kind, place.address).failure(from: pod, timeout: timeout) == nil
        }
        guard await passes(.echo()) else { return (false, nil) }
        if await passes(.echo(sizeBytes: min(mtu, 65_000)), timeout: Self.shortTimeout) { return (true, nil) }
        let sizes = [8900, 1500, 1450, 1400, 1350, 1300, 1280, 1230, 1200].filter { $0 < mtu }
        let results = await sizes.mapAtOnce { await passes(.echo(sizeBytes: $0)) }
        return (true, causes.mtu(mtu, to: place.name, largest: zip(sizes, results).first { $1 }?.0))
    }
}
