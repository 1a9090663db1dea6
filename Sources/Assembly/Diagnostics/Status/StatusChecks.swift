internal import Blocking
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Node
internal import NodeConfiguration
internal import Reporting
internal import Supervision

/// The things that `martlet status` tries before it says that all is well. None of them leaves anything behind.
struct StatusChecks: Sendable {
    /// The time that a check may take. The API has just answered, so only a problem makes a status wait for so long.
    static let timeout = Duration.seconds(10)

    let options: ClusterOptions
    let client: KubernetesClient
    /// The time of the node's start, in seconds since the epoch.
    let startedAt: Int64

    /// Runs all checks at the same time. A worker leaves out those for which it has no rights.
    func run() async -> [CheckResult] {
        async let ofAPI = self.options.isWorker ? [] : self.apiChecks()
        async let pods = self.pods()
        async let service = self.service()
        async let name = self.name()
        async let servers = self.servers()
        return await ofAPI + [pods, service, name] + servers
    }

    private func apiChecks() async -> [CheckResult] {
        async let write = self.write()
        async let reads = self.reads()
        async let webhooks = self.webhooks()
        async let aggregated = self.aggregatedAPIs()
        return await [write, reads, webhooks, aggregated]
    }

    /// Runs a check within the timeout. An error is its failure.
    /// - Parameter failure: the problem that an error shows.
    private func attempt(_ name: String, failure: String, _ body: @escaping @Sendable () async throws -> CheckResult)
        async
        -> CheckResult
    {
        do {
            return try await withTimeLimit(Self.timeout, body)
        } catch {
            return CheckResult(name, finding: Self.finding(failure, cause: "\(error)"))
        }
    }

    private static func finding(_ what: String, cause: String) -> Finding {
        let remedy =
            "if there are other findings, fix those first; otherwise see \(command: .check) and \(command: .logs())"
        return Finding(.checkFailed, what, cause: cause, steps: [.wait(remedy)])
    }

    /// True if the API has refused a request on purpose, as a policy or a quota does.
    private static func isDenial(_ error: any Error) -> Bool {
        (error as? StatusError).map { (400..<500).contains($0.status.code) && !$0.isRetriable } ?? false
    }

    // MARK: The API

    private func write() async -> CheckResult {
        await self.attempt("write", failure: "a pod cannot be created") {
            let pod = CanaryObjects.pod(CanaryObjects.mark, in: "default", on: self.options.nodeName)
            do {
                try await self.client.create(pod, WriteOptions(isDryRun: true))
                return CheckResult("write", "a pod, as a dry run", finding: nil)
            } catch  where Self.isDenial(error) {
                return CheckResult(
                    "write",
                    skipped: "the API refuses the dry run of a pod in the namespace default: \(error)"
                )
            }
        }
    }

    private func reads() async -> CheckResult {
        await self.attempt("read", failure: "the API's kinds cannot be read") {
            // These kinds are computed from the whole cluster at each request.
            let computed = APIRegistrationV1.APIService.metricsGroups
            let kinds = try await ServedResources(resources: self.client.discover()).preferred.filter {
                $0.verbs.contains("list") && !computed.contains($0.group) && $0.plural != "componentstatuses"
            }
            let failures = await kinds.mapAtOnce { await self.failure(toRead: $0) }
            let unread = zip(kinds, failures).compactMap { kind, failure in failure.map { (kind, $0) } }
            guard let cause = unread.first?.1 else { return CheckResult("read", "\(kinds.count) kinds", finding: nil) }
            let names = unread.map { "\($0.0.groupResource)" }.abridged
            return CheckResult("read", finding: Self.finding("the API cannot list \(names)", cause: cause))
        }
    }

    private func failure(toRead kind: ServedResource) async -> String? {
        var request = APIRequest(.list, kind.groupVersionResource)
        request.query = [("limit", "1")]
        request.accept = "application/json"
        do {
            // It ends before the whole check does, so that the kind can be named.
            _ = try await withTimeLimit(Self.timeout - .seconds(2)) { [request] in try await self.client.bytes(request)
            }
            return nil
        } catch {
            // An aggregated server may insist on a namespace or a selector, but it must accept the administrator.
            let code = (error as? StatusError)?.code ?? 0
            if Self.isDenial(error), ![401, 403].contains(code) { return nil }
            return "\(error)".nonEmpty ?? "its server answers with the code \(code)"
        }
    }

    private func webhooks() async -> CheckResult {
        await self.attempt("webhooks", failure: "the webhooks cannot be checked") {
            let checks: [WebhookCheck]
            do {
                checks = (try await self.client.json(APIRequest(path: WebhookCheck.path)).array ?? []).map(
                    WebhookCheck.init
                )
            } catch let error as StatusError where error.isNotFound {
                return CheckResult("webhooks", skipped: "the API server is of a version that cannot try them")
            }
            guard !checks.isEmpty else { return CheckResult("webhooks", skipped: "no request depends on one") }
            return CheckResult("webhooks", "\(checks.count) can be reached", findings: checks.findings)
        }
    }

    private func aggregatedAPIs() async -> CheckResult {
        await self.attempt("APIServices", failure: "the APIServices cannot be read") {
            let services = try await self.client.list(APIRegistrationV1.APIService.self).items
            let findings = services.compactMap { service -> Finding? in
                guard service.isAggregated, !service.isAvailable else { return nil }
                let name = service.metadata.name
                return Finding(
                    .apiServiceDown,
                    "the APIService \(name) is not available",
                    cause: service.availability?.message.nonEmpty,
                    remedy:
                        "bring its server back; if its add-on is gone for good, run `kubectl delete apiservice \(name)`"
                )
            }
            return CheckResult("APIServices", "\(services.count) are available", findings: findings)
        }
    }

    // MARK: The node

    private func pods() async -> CheckResult {
        await self.attempt("pods", failure: "the node's pods cannot be listed") {
            let now = SystemWallClock().now().secondsSinceEpoch
            let selection = ListOptions(fieldSelector: "spec.nodeName=\(self.options.nodeName)", resourceVersion: "0")
            let pods = try await self.client.list(CoreV1.Pod.self, selection).items
            let findings = PodTransition.findings(about: pods, nodeStart: self.startedAt, now: now)
            return CheckResult(
                "pods",
                pods.isEmpty ? "the node has none" : "none of \(pods.count) is stuck in starting or ending",
                findings: findings
            )
        }
    }

    private var hasOwnProxy: Bool { !self.options.skips(.proxy) && !self.options.isInKubeadmCluster }

    private func service() async -> CheckResult {
        guard self.hasOwnProxy, let address = IPAddress(self.options.apiServiceAddress) else {
            return CheckResult("Service", skipped: "Martlet's service proxy is off")
        }
        let probe = NetworkProbe(.connection(port: 443), address)
        let finding = await self.finding(of: probe, "the Service kubernetes at \(address) does not answer")
        return CheckResult("Service", "default/kubernetes", finding: finding)
    }

    private func name() async -> CheckResult {
        guard self.hasOwnProxy, !self.options.skips(.dns), let address = IPAddress(self.options.dnsServiceAddress)
        else {
            return CheckResult("DNS", skipped: "Martlet's DNS server or service proxy is off")
        }
        let name = "kubernetes.default.svc.\(self.options.networking.dnsDomain)"
        let probe = NetworkProbe(.lookup(name), address)
        return CheckResult(
            "DNS",
            name,
            finding: await self.finding(of: probe, "the DNS at \(address) does not find \(name)")
        )
    }

    private func servers() async -> [CheckResult] {
        guard let address = IPAddress(self.options.nodeAddress) else { return [] }
        let servers = self.options.components.flatMap { $0.servers(self.options) }
        return await servers.mapAtOnce { name, ports in
            let findings = await ports.mapAtOnce { port in
                let probe = NetworkProbe(.hangUp(port: port), address)
                return await self.finding(of: probe, "the \(name) does not answer at port \(port)")
            }
            return CheckResult(name, ports.map { "port \($0)" }.abridged, findings: findings.compactMap(\.self))
        }
    }

    private func finding(of probe: NetworkProbe, _ what: String) async -> Finding? {
        await probe.failure(from: nil, timeout: Self.timeout).map { Self.finding(what, cause: $0) }
    }
}
