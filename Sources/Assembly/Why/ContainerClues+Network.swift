internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension ContainerClues {
    /// The words of resolvers before a name that they do not find: busybox's, Go's, Node.js', libpq's and curl's.
    private static let lookupFailures = [
        "bad address ", "can't find ", "can't resolve ", "lookup ", "ENOTFOUND ", "host name ", "resolve host: ",
    ]

    func network() async -> [String] {
        var clues = await self.probedPort() + self.probedScheme + self.slowStart
        for host in self.hosts.prefix(Investigation.podsMax) { clues += await self.lookup(of: host) }
        clues += await self.subdomain()
        guard self.says("timed out", "timeout", "bad address", "no such host", "name resolution"),
            !self.pod.spec.hostNetwork
        else { return clues }
        let policies = await self.evidence.list(NetworkingV1.NetworkPolicy.self, in: self.pod.namespace)?.filter {
            $0.spec.policyTypes.contains(.egress)
                && $0.spec.podSelector.selects(self.pod.metadata.labels)
        }
        guard let names = policies?.map(\.metadata.name).joined(separator: ", ").nonEmpty else { return clues }
        return clues + ["the NetworkPolicy \(names) limits its egress; try `\(ClientProgram.name) why connect`"]
    }

    /// The names that it has failed to resolve, and those in its variables and its command.
    private var hosts: [String] {
        var names = self.words.flatMap { line in
            Self.lookupFailures.compactMap { line.cut(at: $0).tail?.shellWords.first }
        }
        names += self.spec.env.filter { $0.name.hasSuffix("_HOST") }.map(\.value)
        let command = self.command
        names += command.compactMap { $0.cut(at: "://").tail?.cut(at: "/").head.parts("@").last }
        for place in command.indices where ["nslookup", "nc", "ping"].contains(command[place]) {
            names += command[place...].dropFirst().first { !$0.hasPrefix("-") && Int($0) == nil }.map { [$0] } ?? []
        }
        return names.map { $0.cut(at: ":").head }.filter {
            $0.utf8.allSatisfy { NameRules.isAlphanumeric($0) || "-.".utf8.contains($0) }
        }.distinct
    }

    private func lookup(of host: String) async -> [String] {
        guard let target = ServiceName(host), target.name != "localhost", Int(target.name) == nil else { return [] }
        let name = target.name
        let namespace = target.namespace(from: self.pod.namespace)
        // A name of two labels may be one of the internet, or of a StatefulSet's pod.
        if target.domain.count == 1, await self.evidence.object(CoreV1.Namespace.self, namespace) == nil { return [] }
        guard let services = await self.evidence.list(CoreV1.Service.self, in: namespace) else { return [] }
        guard let service = services.first(where: { $0.name == name }) else {
            let elsewhere = await self.evidence.list(CoreV1.Service.self)?.first { $0.name == name }
            let others = services.prefix(5).map(\.name).joined(separator: ", ").nonEmpty.map { "; it has \($0)" } ?? ""
            let advice =
                elsewhere.map {
                    "; the namespace \($0.metadata.namespace) has one, so use \(name).\($0.metadata.namespace)"
                } ?? others
            return ["it uses the name \(host), but the namespace \(namespace) has no Service \(name)\(advice)"]
        }
        if let cause = ConnectionInvestigation.lackOfClusterDNS(in: self.pod) { return [cause.message] }
        // The same rules as for `why connect`, at the Service's ports that it names.
        let mentions = (self.command + self.words.flatMap(\.shellWords)).flatMap { $0.parts(":") }.map {
            $0.cut(at: "/").head
        }
        let ports = service.spec.ports.filter { service.spec.ports.count == 1 || mentions.contains("\($0.port)") }
        for port in ports where self.investigation.followsConnections {
            var inner = self.investigation
            inner.followsConnections = false
            inner.isThorough = false
            let connection = ConnectionInvestigation(
                investigation: inner,
                source: self.pod,
                port: "\(port.port)",
                transport: port.protocol.rawValue
            )
            guard let cause = try? await connection.cause(toService: service) else { continue }
            return ["it uses \(service.title), and \(cause.object) fails: \(cause.message)"]
        }
        return []
    }

    private var slowStart: [String] {
        guard self.spec.startupProbe == nil, self.says("liveness probe failed"), self.says("connection refused") else {
            return []
        }
        return ["it has no startupProbe, so its liveness probe also kills it if it only starts slowly"]
    }

    private var probedScheme: [String] {
        guard self.words.contains(where: { $0.contains("probe failed: Get \"https://") }),
            self.says("handshake", "http response to https")
        else { return [] }
        return [
            "its probe has the scheme HTTPS, but the port does not complete a TLS handshake; it may speak plain HTTP"
        ]
    }

    /// A pod's own DNS name needs a headless Service of the name of its subdomain.
    private func subdomain() async -> [String] {
        let name = self.pod.spec.subdomain
        guard !name.isEmpty, let services = await self.evidence.list(CoreV1.Service.self, in: self.pod.namespace) else {
            return []
        }
        guard let service = services.first(where: { $0.name == name }) else {
            // Many StatefulSets name a Service that they never need.
            let own = services.first {
                $0.isHeadless && !$0.spec.selector.isEmpty
                    && self.pod.metadata.hasLabels($0.spec.selector)
            }
            return own.map {
                ["it has no DNS name: its serviceName is \(name), but its headless Service is \($0.name)"]
            } ?? []
        }
        guard
            self.says("bad address", "no such host", "resolve", "can't find")
                || self.command.contains(where: { $0.contains("." + name) })
        else { return [] }
        let set = await self.evidence.workload(of: self.pod) as? Manifest
        if let set, AppsV1.StatefulSet(viewing: set.json).spec.podManagementPolicy == .orderedReady,
            self.words.contains(where: { $0.contains("\(set.name)-") && $0.contains(".\(name)") }),
            await self.evidence.dependents(CoreV1.Pod.self, of: set).count < set.podCounts.wanted
        {
            return ["it looks for a peer, which is created only once it is ready; set podManagementPolicy: Parallel"]
        }
        if !service.isHeadless {
            return ["its pods have no DNS names, since \(service.title) is not headless"]
        }
        return service.spec.publishNotReadyAddresses
            ? [] : ["its pods have DNS names only while ready, since \(service.title) lacks publishNotReadyAddresses"]
    }

    /// Compares the port of a probe that is refused with the open ones.
    private func probedPort() async -> [String] {
        guard self.investigation.isThorough,
            let address = self.words.first(where: { $0.contains(" probe failed") })?.between(
                "dial tcp ",
                ": connect: connection refused"
            ),
            let port = address.parts(":").last.flatMap({ Int64($0) }),
            self.pod.status.allContainerStatuses.contains(where: {
                $0.name == self.spec.name && $0.state.running != nil
            }),
            let (cause, open) = await self.investigation.closed(port: port, of: self.pod)
        else { return [] }
        return [
            open.isEmpty
                ? cause.message
                : "the probe asks port \(port), but it listens on \(open.map(\.description).joined(separator: ", "))"
        ]
    }
}
