internal import Core
internal import Store
internal import Transport

/// Serves the liveness and readiness checks.
struct HealthEndpoint: Sendable {
    private static let roots: Set<String> = ["healthz", "livez", "readyz"]
    /// The start-up steps of kube-apiserver, which probes and tests ask for by name. They pass together, once this
    /// server has started.
    private static let startupChecks = [
        "poststarthook/start-apiserver-admission-initializer",
        "poststarthook/generic-apiserver-start-informers",
        "poststarthook/priority-and-fairness-config-consumer",
        "poststarthook/priority-and-fairness-filter",
        "poststarthook/storage-object-count-tracker-hook",
        "poststarthook/start-apiextensions-informers",
        "poststarthook/start-apiextensions-controllers",
        "poststarthook/crd-informer-synced",
        "poststarthook/start-system-namespaces-controller",
        "poststarthook/peer-endpoint-reconciler-controller",
        "poststarthook/start-cluster-authentication-info-controller",
        "poststarthook/start-kube-apiserver-identity-lease-controller",
        "poststarthook/start-kube-apiserver-identity-lease-garbage-collector",
        "poststarthook/storage-readiness",
        "poststarthook/start-legacy-token-tracking-controller",
        "poststarthook/start-service-ip-repair-controllers",
        "poststarthook/rbac/bootstrap-roles",
        "poststarthook/scheduling/bootstrap-system-priority-classes",
        "poststarthook/priority-and-fairness-config-producer",
        "poststarthook/bootstrap-controller",
        "poststarthook/start-kubernetes-service-cidr-controller",
        "poststarthook/start-kube-aggregator-informers",
        "poststarthook/apiservice-status-local-available-controller",
        "poststarthook/apiservice-status-remote-available-controller",
        "poststarthook/apiservice-registration-controller",
        "poststarthook/apiservice-discovery-controller",
        "poststarthook/kube-apiserver-autoregistration",
        "autoregister-completion",
        "poststarthook/apiservice-openapi-controller",
        "poststarthook/apiservice-openapiv3-controller",
    ]

    let store: any KeyValueStore
    let gate: StartGate
    /// Opens when the server is told to stop.
    let shutdown: StartGate
    /// Nil when nothing is kept encrypted.
    let encryption: EncryptionAtRest?
    /// Returns the health of the other components on this server's node.
    let components: @Sendable () -> [(name: String, failure: String?)]
    /// Returns the health of the loops on this server's node.
    var loops: @Sendable () -> [LoopHealth] = { [] }
    /// Decides the `ping` check.
    var starvation = StarvationProbe()
    let metrics = HealthMetrics()

    /// True if the path is a health check, which is served before anything else.
    static func serves(_ path: String) -> Bool {
        path.split(separator: "/").first.map { Self.roots.contains(String($0)) } ?? false
    }

    func respond(_ request: ServerRequest) async throws -> ServerResponse? {
        let parts = request.info.path.split(separator: "/", maxSplits: 1)
        guard let first = parts.first, Self.roots.contains(String(first)) else { return nil }
        var checks = await self.checks(String(first), storeProblem: await self.storeProblem())
        if parts.count == 2 {
            checks.append(self.loopCheck)
            guard let check = checks.first(where: { $0.name == parts[1] }) else { return nil }
            self.metrics.record(check.name, type: String(first), isGood: check.isGood)
            return check.isGood
                ? Self.answer("ok") : Self.answer("internal server error: \(check.failure)\n", status: 500)
        }
        var excluded = Set(request.query.all("exclude"))
        var text = ""
        var isGood = true
        for check in checks {
            if excluded.remove(check.name) != nil {
                text += "[+]\(check.name) excluded: ok\n"
                continue
            }
            self.metrics.record(check.name, type: String(first), isGood: check.isGood)
            if check.isGood {
                text += "[+]\(check.name) ok\n"
            } else {
                isGood = false
                text += "[-]\(check.name) failed: reason withheld\n"
            }
        }
        if !excluded.isEmpty {
            let names = excluded.sorted().map { "\"\($0)\"" }.joined(separator: ",")
            text += "warn: some health checks cannot be excluded: no matches for \(names)\n"
        }
        guard isGood else { return Self.answer(text + "\(first) check failed\n", status: 500) }
        guard !request.query.all("verbose").isEmpty else { return Self.answer("ok") }
        return Self.answer(text + "\(first) check passed\n")
    }

    /// Runs and records the checks that a kubelet would probe, since none probes this server.
    func probe() async {
        let problem = await self.storeProblem()
        for root in ["livez", "readyz"] {
            for check in await self.checks(root, storeProblem: problem) {
                self.metrics.record(check.name, type: root, isGood: check.isGood)
            }
        }
    }

    private static func answer(_ text: String, status: Int = 200) -> ServerResponse {
        var response = ServerResponse.text(text, status: status)
        response.headers.append("x-content-type-options", "nosniff")
        return response
    }

    /// The error of the store's health check; nil when it responds.
    private func storeProblem() async -> String? {
        do {
            _ = try await self.store.currentRevision()
            return nil
        } catch {
            return "\(error)"
        }
    }

    private typealias Check = (name: String, isGood: Bool, failure: String)

    /// It is made only if asked for by name. All servers may have the same stuck informer, and a load balancer that
    /// dropped them for it would keep everybody from removing the cause.
    private var loopCheck: Check {
        let count = self.loops().count(where: \.isStuck)
        return ("loops", count == 0, "\(count) stuck; `martlet status` names them")
    }

    private func checks(_ root: String, storeProblem problem: String?) async -> [Check] {
        let isReadiness = root == "readyz"
        let isStarved = await self.starvation.isStarved()
        var checks: [Check] = [("ping", !isStarved, "no thread is free to serve requests"), ("log", true, "")]
        // This server does not connect to itself, so it has no such certificate that could expire.
        if !isReadiness { checks.append(("loopback-serving-certificate", true, "")) }
        checks.append(("etcd", problem == nil, "etcd failed: \(problem ?? "")"))
        if isReadiness {
            // A read-only store fails this check, as it does etcd's `/health`. Liveness is not affected, because a
            // restart would free no space.
            let problem = problem ?? self.store.writeBlocker
            checks.append(("etcd-readiness", problem == nil, "etcd failed: \(problem ?? "")"))
        }
        // Unreachable KMS plugins do not affect liveness, because a restart would not help.
        if let plugins = self.encryption?.plugins, !plugins.isEmpty, root != "livez" {
            let problem = await KMSHealth.problem(of: plugins)
            checks.append((KMSHealth.name, problem == nil, problem ?? ""))
        }
        if isReadiness {
            checks.append(("informer-sync", self.gate.isOpen, "informers not started yet"))
        }
        checks += Self.startupChecks.map { ($0, self.gate.isOpen, "not finished") }
        // Components restart by themselves, and restarting the server would not speed that up.
        if root != "livez" {
            for (name, failure) in self.components() {
                checks.append(("component/\(name)", failure == nil, failure ?? ""))
            }
        }
        if isReadiness { checks.append(("shutdown", !self.shutdown.isOpen, "process is shutting down")) }
        return checks
    }
}
