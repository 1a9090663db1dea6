internal import Blocking
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision

/// Makes the pods of `martlet check`, runs the checks between them, and removes them again, also if it is cancelled.
///
/// A control plane makes them in a new namespace, where no NetworkPolicy or quota applies. A worker may not create
/// pods, so it uses static ones, and tries neither other nodes nor a volume.
struct CanaryPods: Sendable {
    private static let startTime = Duration.seconds(40)
    /// The number of other nodes that get a pod. In a larger cluster they are drawn by lot.
    static let nodesMax = 32
    private static let clock = SystemWallClock()

    let node: NodeQuestions
    let causes: NetworkCauses
    /// The nodes that get no pod.
    private let excluded: [String]
    private let name = "\(CanaryObjects.mark)-\(String(UInt32.random(in: 1 << 28...UInt32.max), radix: 16))"

    private var options: ClusterOptions { self.node.options }

    init(node: NodeQuestions, causes: NetworkCauses, leavingOut excluded: [String] = []) {
        self.node = node
        self.causes = causes
        self.excluded = excluded
    }

    /// - Parameter targets: the host's answers, which are awaited only when they are needed.
    func run(targets: @escaping @Sendable () async -> ProbeTargets) async -> [CheckResult] {
        do {
            if self.options.isWorker { return try await self.withStaticPods(targets) }
            let client = try KubernetesClient(self.node.clientConfiguration(), logger: self.node.logger)
            var checks: [CheckResult]
            do {
                checks = try await withTimeLimit(Self.startTime * 3) {
                    try await self.withObjects(client, targets)
                }
            } catch {
                checks = [Self.failure(error)]
            }
            // A task of its own is not cancelled with this one.
            if let finding = await Task(operation: { await self.removeObjects(client) }).value {
                checks.append(CheckResult("cleanup", finding: finding))
            }
            await client.shutdown()
            return checks
        } catch {
            return [Self.failure(error)]
        }
    }

    private static func failure(_ error: any Error) -> CheckResult {
        let remedy = "fix what \(command: .status) names; an admission policy must allow namespaces of martlet.io/check"
        return CheckResult(
            "pods",
            finding: Finding(.checkFailed, "the check's pods did not start", cause: "\(error)", remedy: remedy)
        )
    }

    private func withStaticPods(_ targets: @escaping @Sendable () async -> ProbeTargets) async throws -> [CheckResult] {
        let directory =
            self.options.staticPodDirectory
        try Files.makeDirectories(directory)
        let limit = Self.clock.now().secondsSinceEpoch - CanaryObjects.lifeSeconds
        for file in try Files.names(in: directory) where file.hasPrefix(CanaryObjects.mark + "-") {
            if try FileStatus("\(directory)/\(file)").modifiedSeconds < limit {
                try Files.remove("\(directory)/\(file)")
            }
        }
        let names = ["client", "server"].map { "\(self.name)-\($0)" }
        var paths: [String] = []
        defer { for path in paths { try? Files.remove(path) } }
        func create(_ pod: CoreV1.Pod) throws -> String {
            let path = "\(directory)/\(pod.metadata.name).json"
            paths.append(path)
            try Files.write(MessageJSONEncoder.encode(pod.underlying), to: path, mode: 0o600)
            return "\(pod.metadata.name)-\(self.options.nodeName)"
        }
        // This namespace always exists, and hardly ever has a NetworkPolicy.
        for name in names { _ = try create(CanaryObjects.pod(name, in: "kube-public", on: self.options.nodeName)) }
        let container = await ContainerCheck(node: self.node, name: self.name).run(in: "kube-public", create: create)
        var pods: [PodNamespace] = []
        for name in names {
            pods.append(try await self.network(of: "\(name)-\(self.options.nodeName)", in: "kube-public"))
        }
        let service = (IPAddress(self.options.apiServiceAddress), 443)
        let checks = try await self.checks(from: pods[0], to: pods[1], service: service, remotes: nil, targets)
        return [container] + checks + [
            CheckResult("other nodes, volume", skipped: "\(command: .check) on a control plane tries these")
        ]
    }

    private func withObjects(_ client: KubernetesClient, _ targets: @escaping @Sendable () async -> ProbeTargets)
        async throws -> [CheckResult]
    {
        let own = self.options.nodeName
        try await client.create(CanaryObjects.namespace(self.name))
        // Pods are refused until this exists.
        try await client.createIfMissing(CoreV1.ServiceAccount(metadata: .init(name: "default", namespace: self.name)))
        let service = try await client.create(CanaryObjects.service(of: "server", in: self.name))
        for name in ["server", "client"] { try await client.create(CanaryObjects.pod(name, in: self.name, on: own)) }
        let others = try await client.list(CoreV1.Node.self).items.filter {
            !([own] + self.excluded).contains($0.metadata.name) && $0.readyCondition?.status == .true
        }
        async let volume = self.volume(client)
        async let container = ContainerCheck(node: self.node, name: self.name).run(in: self.name) {
            try await client.create($0).metadata.name
        }
        async let started = others.shuffled().prefix(Self.nodesMax).sorted { $0.metadata.name < $1.metadata.name }
            .enumerated().map { ($0.offset, $0.element) }.mapAtOnce { await self.remote($0, on: $1, client) }
        var pods: [PodNamespace] = []
        for name in ["client", "server"] {
            _ = try await self.started(name, client)
            pods.append(try await self.network(of: name, in: self.name))
        }
        let remotes = await started
        let unstarted = remotes.compactMap(\.finding)
        let checks = try await self.checks(
            from: pods[0],
            to: pods[1],
            service: (IPAddress(service.spec.clusterIP), NetworkChecks.port),
            remotes: remotes.compactMap(\.remote),
            targets
        )
        let failures = unstarted.isEmpty ? [] : [CheckResult("pods", findings: unstarted)]
        return await failures + [container] + checks + [volume]
    }

    private func checks(
        from pod: PodNamespace,
        to server: PodNamespace,
        service: (address: IPAddress?, port: Int),
        remotes: [NetworkChecks.Remote]?,
        _ targets: @escaping @Sendable () async -> ProbeTargets
    ) async throws -> [CheckResult] {
        let listeners = try await NetworkProbe.onThread(in: server) {
            try server.addresses.map { try ProbeSocket(listeningAt: $0, port: NetworkChecks.port) }
        }
        defer { withExtendedLifetime(listeners) {} }
        let network = NetworkChecks(pod: pod, causes: self.causes)
        async let local = network.local(server.addresses, service: service.address, servicePort: service.port)
        async let dns = network.dns()
        async let egress = network.egress(await targets())
        var across: [CheckResult] = []
        if let remotes { across = [await network.across(remotes)] }
        var places = (remotes ?? []).flatMap { remote in remote.addresses.map { (name: remote.node, address: $0) } }
        for probe in await targets().answered {
            if case .echo = probe.kind { places.append(("the gateway \(probe.address)", probe.address)) }
        }
        let mtu = await network.mtu(to: places + server.addresses.map { ("a pod on this node", $0) })
        return await local + across + [dns, egress, mtu]
    }

    private func remote(_ index: Int, on node: CoreV1.Node, _ client: KubernetesClient) async -> (
        remote: NetworkChecks.Remote?, finding: Finding?
    ) {
        let name = node.metadata.name
        do {
            try await client.create(CanaryObjects.pod("peer-\(index)", in: self.name, on: name))
            let addresses = try await self.started("peer-\(index)", client).status.podIPs.compactMap {
                IPAddress($0.ip)
            }
            let own = node.status.addresses.first { $0.type == .internalIP }.flatMap { IPAddress($0.address) }
            return (.init(node: name, nodeAddress: own, addresses: addresses), nil)
        } catch {
            return (
                nil,
                Finding(
                    .checkFailed,
                    "no pod starts on \(name)",
                    cause: "\(error)",
                    remedy: "run \(command: .check) on \(name)"
                )
            )
        }
    }

    /// Claims a local volume, and writes and reads a file where the kubelet has mounted it for the pod.
    private func volume(_ client: KubernetesClient) async -> CheckResult {
        do {
            let classes = try await client.list(StorageV1.StorageClass.self).items
            let local = classes.first { $0.provisioner == LocalCSIDriver.name && $0.reclaimPolicy == .delete }
            guard self.options.volumes.local, let className = local?.metadata.name else {
                return CheckResult(
                    "volume",
                    skipped: "no StorageClass has local volumes that are deleted with their claims"
                )
            }
            let objects = CanaryObjects.volume(in: self.name, on: self.options.nodeName, className: className)
            try await client.create(objects.claim)
            try await client.create(objects.pod)
            let uid = try await self.started(CanaryObjects.volumeName, client).metadata.uid
            let mounts = "\(self.options.kubeletDirectory)/pods/\(uid)/volumes/kubernetes.io~csi"
            let path = "\(mounts)/\(try Files.names(in: mounts).first ?? "")/mount/check"
            let bytes = Array(uid.utf8)
            try await NetworkProbe.onThread(in: nil) {
                try Files.replace(path, with: bytes)
                guard try Files.read(path) == bytes else { throw BootstrapError(.file, "\(path) has lost its content") }
                // A deleted volume is kept for a while, and `martlet reset` would leave one that holds data.
                try Files.remove(path)
            }
            return CheckResult("volume", "StorageClass \(className)", finding: nil)
        } catch {
            let remedy = "see `df \(self.node.layout.volumes)` and \(command: .logs("local-volumes"))"
            return CheckResult(
                "volume",
                finding: Finding(.checkFailed, "a pod cannot use a new volume", cause: "\(error)", remedy: remedy)
            )
        }
    }

    /// Waits until a pod has its addresses. Throws the kubelet's error if it keeps failing to make the sandbox.
    private func started(_ name: String, _ client: KubernetesClient) async throws -> CoreV1.Pod {
        let start = Self.clock.steady()
        while true {
            let pod = try await client.get(CoreV1.Pod.self, namespace: self.name, name: name)
            if !pod.status.podIPs.isEmpty { return pod }
            if pod.status.phase == .failed { throw BootstrapError(.notReady, pod.status.message) }
            let waited = Self.clock.steady() - start
            if waited > .seconds(5) {
                let selection = ListOptions(fieldSelector: "involvedObject.name=\(name),type=Warning")
                let events = try await client.list(CoreV1.Event.self, namespace: self.name, selection).items
                let fatal = events.last { ["FailedCreatePodSandBox", "ProvisioningFailed"].contains($0.reason) }
                if fatal != nil || waited > Self.startTime {
                    throw BootstrapError(.notReady, (fatal ?? events.last)?.message ?? "its kubelet has not started it")
                }
            }
            try await Self.clock.sleep(for: min(.milliseconds(50) + waited / 10, .seconds(1)))
        }
    }

    private func network(of name: String, in namespace: String) async throws -> PodNamespace {
        let late = BootstrapError(
            .notReady,
            "the runtime has made no network for \(name): see \(command: .logs("kubelet"))"
        )
        return try await Self.clock.poll(every: .milliseconds(100), timeout: Self.startTime, throwing: late) {
            try await self.node.network(ofPod: name, namespace: namespace)
        }
    }

    /// Deletes this check's namespace, and those that killed checks have left.
    private func removeObjects(_ client: KubernetesClient) async -> Finding? {
        do {
            try await withTimeLimit(.seconds(10)) {
                let limit = Self.clock.now().secondsSinceEpoch - CanaryObjects.lifeSeconds
                let selection = ListOptions(labelSelector: "martlet.io/check=true")
                for namespace in try await client.list(CoreV1.Namespace.self, selection).items {
                    let name = namespace.metadata.name
                    let isOld =
                        namespace.metadata.creationTimestamp.seconds < limit && namespace.status.phase == .active
                    guard name == self.name || isOld && name.hasPrefix(CanaryObjects.mark + "-") else { continue }
                    try await client.delete(CoreV1.Namespace.self, name: name)
                }
            }
            return nil
        } catch {
            let steps = [RemedyStep.run("kubectl delete namespace \(self.name)")]
            return Finding(.checkFailed, "the check's namespace was not deleted", cause: "\(error)", steps: steps)
        }
    }
}
