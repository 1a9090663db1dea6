internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Follows a connection from a pod through DNS, a Service and the NetworkPolicies to the port at its other end.
struct ConnectionInvestigation {
    let investigation: Investigation
    let source: CoreV1.Pod
    /// The port's number or name.
    let port: String
    /// `TCP` or `UDP`.
    let transport: String

    private var evidence: Evidence { self.investigation.evidence }

    /// Returns what stops a connection to `svc/NAME`, `pod/NAME`, a Service's DNS name or an address, if anything.
    func cause(to target: String) async throws -> Cause? {
        guard self.source.isActive, !self.source.status.podIP.isEmpty else {
            return await self.investigation.cause(of: Manifest(self.source))
                ?? Cause(self.source, .podEnded, message: "it has ended")
        }
        guard !IPAddress.isLoopback(host: target) else {
            throw CommandError("\(target) is the pod itself; name the Service or the pod that it is to reach")
        }
        if let address = IPAddress(target) { return try await self.cause(to: address) }
        guard case (let type, let name?) = target.cut(at: "/") else { return try await self.cause(toName: target) }
        if try ServedResources.builtIn.resource(named: type).kind == "Service" {
            return try await self.cause(toName: name)
        }
        return try await self.cause(toPod: Self.pod(target, self.evidence.session))
    }

    /// Returns the things that `cause(to:)` looks at, as the end of a sentence.
    func checks(for target: String) async -> String {
        guard let address = IPAddress(target), await self.service(at: address) == nil,
            await self.pod(at: address) == nil
        else { return "DNS, the Service, its pods, NetworkPolicies, the open ports" }
        return "only NetworkPolicies, since no pod or Service is known to have that address"
    }

    /// Returns the pod that `NAME` or `TYPE/NAME` stands for.
    static func pod(_ name: String, _ session: Session) async throws -> CoreV1.Pod {
        try await PodTarget(name, session).pod(
            for: .attaching,
            timeout: .seconds(1),
            failure: "cannot find a pod of",
            session
        ).pod
    }

    /// Returns the cause if a pod cannot resolve the names of Services.
    static func lackOfClusterDNS(in pod: CoreV1.Pod) -> Cause? {
        guard pod.spec.dnsPolicy == .default || (pod.spec.dnsPolicy == .clusterFirst && pod.spec.hostNetwork) else {
            return nil
        }
        let policy = pod.spec.hostNetwork ? "ClusterFirstWithHostNet" : "ClusterFirst"
        return Cause(
            pod,
            .noClusterDNS,
            message: "it uses its node's DNS, which knows no Services; set dnsPolicy to \(policy)"
        )
    }

    private func service(at address: IPAddress) async -> CoreV1.Service? {
        await self.evidence.list(CoreV1.Service.self)?.first { $0.spec.clusterIPs.contains("\(address)") }
    }

    private func pod(at address: IPAddress) async -> CoreV1.Pod? {
        await self.evidence.list(CoreV1.Pod.self)?.first {
            $0.isActive && !$0.spec.hostNetwork && $0.addresses.contains(address)
        }
    }

    private func cause(to address: IPAddress) async throws -> Cause? {
        if let service = await self.service(at: address) { return try await self.cause(toService: service) }
        if let pod = await self.pod(at: address) { return try await self.cause(toPod: pod) }
        guard let number = Int64(self.port) else { throw CommandError("the port of \(address) must be a number") }
        return await self.policy(to: .init(addresses: [address]), named: "\(address)", port: number)
    }

    private func cause(toName host: String) async throws -> Cause? {
        let policy = self.source.spec.dnsPolicy
        let foreign = CommandError("\(host) is not the name of a Service; give an address to check the policies")
        guard let target = ServiceName(host) else { throw foreign }
        if let cause = Self.lackOfClusterDNS(in: self.source) { return cause }
        let dns = PolicyVerdict.Peer(
            namespace: "kube-system",
            labels: ["k8s-app": "kube-dns"],
            namespaceLabels: await self.investigation.labels(of: "kube-system"),
            addresses: await self.dnsAddresses()
        )
        let lookup = ConnectionInvestigation(
            investigation: self.investigation,
            source: self.source,
            port: "53",
            transport: "UDP"
        )
        if policy != .noneValue,
            var cause = await lookup.policy(to: dns, named: "the cluster's DNS", port: 53, portNames: ["dns"])
        {
            cause.reason = .dnsBlocked
            return cause
        }
        let name = target.name
        let namespace = target.namespace(from: self.source.namespace)
        if let service = await self.evidence.object(CoreV1.Service.self, name, in: namespace) {
            return try await self.cause(toService: service)
        }
        guard await self.evidence.lacks("services", name, in: namespace) else { return nil }
        let typo = await self.evidence.similar("services", to: name, in: namespace).map {
            ([$0] + target.domain).joined(separator: ".")
        }
        let elsewhere = await self.evidence.list(CoreV1.Service.self)?.first { $0.name == name }.map {
            "\(name).\($0.namespace ?? "")"
        }
        // A name such as example.com has the same form as that of a Service with its namespace.
        if elsewhere == nil, target.domain.count == 1, await self.evidence.lacks("namespaces", namespace) {
            throw foreign
        }
        return Cause(
            self.source,
            .nameUnknown,
            message: "no Service has the DNS name \(host)" + Investigation.guess(elsewhere ?? typo)
        )
    }

    func cause(toService service: CoreV1.Service) async throws -> Cause? {
        guard service.spec.type != .externalName else {
            throw CommandError("\(service.title) is an alias of \(service.spec.externalName): ask about that")
        }
        let pods = await self.investigation.backends(of: service)?.filter(\.isReady) ?? []
        if service.isHeadless, let pod = pods.first {
            var cause = try await self.cause(toPod: pod)
            if let target = service.servicePort(self.port, transport: self.transport)?.targetPort,
                "\(target)" != self.port
            {
                cause?.clues.append(
                    "\(service.title) is headless, so nothing maps its port \(self.port) to its targetPort \(target)"
                )
            }
            return cause
        }
        guard let entry = service.servicePort(self.port, transport: self.transport) else {
            return Cause(
                service,
                .servicePortMissing,
                message: "it has \(service.lack(ofPort: "\(self.port)/\(self.transport)"))"
            )
        }
        if let cause = await self.investigation.service(service, port: entry) { return cause }
        for pod in pods {
            guard let number = pod.portNumber(entry.targetPort), var cause = await self.policy(to: pod, port: number)
            else { continue }
            if await self.policy(to: pod, port: Int64(entry.port)) == nil {
                cause.clues.append(
                    "policies apply to the pod's port \(number), and not to the Service's port \(entry.port)"
                )
            }
            return cause
        }
        guard pods.isEmpty else { return nil }
        for slice in await self.investigation.slices(of: service) ?? [] {
            guard let port = slice.ports.first(where: { $0.name ?? "" == entry.name })?.port else { continue }
            let number = Int64(port)
            for address in slice.endpointAddresses {
                if let cause = await self.policy(to: .init(addresses: [address]), named: "\(address)", port: number) {
                    return cause
                }
            }
        }
        return nil
    }

    private func cause(toPod pod: CoreV1.Pod) async throws -> Cause? {
        guard let number = pod.portNumber(IntStr.IntOrString(numberOrName: self.port)) else {
            throw CommandError("\(pod.title) has no port named \(self.port)")
        }
        guard pod.status.containerStatuses.contains(where: { $0.state.running != nil }) else {
            return await self.investigation.cause(of: Manifest(pod)) ?? Cause(pod, .podEnded, message: "it has ended")
        }
        if let cause = await self.policy(to: pod, port: number) { return cause }
        return self.transport == "TCP" ? await self.investigation.closed(port: number, of: pod)?.cause : nil
    }

    // MARK: Policies

    private func policy(to pod: CoreV1.Pod, port: Int64) async -> Cause? {
        // No policy stands between a pod and itself, or keeps a node from its own pods.
        let isFromItsNode = self.source.spec.hostNetwork && self.source.spec.nodeName == pod.spec.nodeName
        guard pod.uid != self.source.uid, !isFromItsNode else { return nil }
        let names = pod.names(ofPort: port)
        return await self.policy(to: self.investigation.peer(pod), named: pod.title, port: port, portNames: names)
    }

    private func policy(to peer: PolicyVerdict.Peer, named name: String, port: Int64, portNames: [String] = []) async
        -> Cause?
    {
        let verdict = PolicyVerdict(
            source: await self.investigation.peer(self.source),
            destination: peer,
            port: port,
            portNames: portNames,
            transport: self.transport
        )
        for (direction, namespace) in [
            (PolicyVerdict.Direction.egress, verdict.source.namespace), (.ingress, peer.namespace),
        ] where namespace != nil {
            let policies = await self.evidence.list("networkpolicies", in: namespace) ?? []
            if let cause = verdict.cause(among: policies, direction, from: self.source.title, to: name) { return cause }
        }
        return nil
    }

    private func dnsAddresses() async -> [IPAddress] {
        guard let service = await self.evidence.object(CoreV1.Service.self, "kube-dns", in: "kube-system") else {
            return []
        }
        return await self.investigation.slices(of: service)?.flatMap(\.endpointAddresses) ?? []
    }
}

extension DiscoveryV1.EndpointSlice {
    fileprivate var endpointAddresses: [IPAddress] { self.endpoints.flatMap(\.addresses).compactMap { IPAddress($0) } }
}
