internal import Core
internal import DesiredObjects
internal import Identity
package import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
package import Logging
internal import NIOCore
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Runtime
internal import Transport

/// The sample that `make up` ends with: a Deployment of three replicas, a Service, and a check that they answer.
package struct SampleWorkload {
    private static let name = "hello"
    /// The number of pods of the sample's Deployment.
    package static let replicas = 3
    private static let startTime = Duration.seconds(90)
    private static let pollInterval = Duration.milliseconds(50)
    private static let clock = SystemWallClock()

    let options: ClusterOptions
    let console: Console
    let logger: Logger
    /// The containers' liveness and readiness probe; nil for none.
    let probe: CoreV1.Probe?

    /// Prepares the sample for a running cluster. Nothing is created before `run`.
    package init(options: ClusterOptions, console: Console, logger: Logger, probe: CoreV1.Probe? = nil) {
        self.options = options
        self.console = console
        self.logger = logger
        self.probe = probe
    }

    /// Makes what is missing, waits for all replicas, and asks the Service until each has answered.
    package func run() async throws {
        let layout = ClusterLayout(self.options)
        let connection = try Kubeconfig(path: self.options.kubeconfig).connection()
        let client = try KubernetesClient(
            ClientConfiguration(connection, userAgent: "martlet-sample"),
            logger: self.logger
        )
        try await self.console.step("sample image") {
            let store = try ImageStore(directory: layout.images)
            try await SampleImage.ensure(in: store, scratch: self.options.stateDirectory)
        }
        let service = try await self.console.step("sample workload") {
            let reconciler = ObjectReconciler(client: client)
            try await reconciler.keep(self.deployment) { $0 }
            let service = try await reconciler.keep(self.service) { $0 }
            try await self.waitForReplicas(client)
            return service
        }
        try await self.console.step("pod network") { try await self.tryNetwork(service, client) }
        try await self.prove("ClusterIP", host: service.spec.clusterIP, port: 80)
        try await self.prove("NodePort", host: self.options.nodeAddress, port: self.nodePort)
        if PrivateNetwork.isInUse { self.console.line("To reach it from this machine: \(self.wayFromHost)") }
    }

    private func waitForReplicas(_ client: KubernetesClient) async throws {
        var ready: Int32 = 0
        try await becomesTrue(within: Self.startTime, every: Self.pollInterval) {
            ready = try await client.get(AppsV1.Deployment.self, namespace: "default", name: Self.name).status
                .readyReplicas
            return ready == Self.replicas
        }
        guard ready != Self.replicas else { return }
        throw BootstrapError(.notReady, "\(ready) of \(Self.replicas) replicas are ready after \(Self.startTime)")
    }

    /// Runs the checks of `martlet check` from inside a replica, because the host reaches pods even where they reach
    /// nothing. Without a replica on this node, or beside a NetworkPolicy, the check makes pods of its own.
    private func tryNetwork(_ service: CoreV1.Service, _ client: KubernetesClient) async throws {
        let node = NodeQuestions(options: self.options, logger: self.logger)
        let causes = NetworkCauses(self.options, host: HostFacts(self.options, isRunning: true))
        let pods = try await client.list(
            CoreV1.Pod.self,
            namespace: "default",
            ListOptions(labelSelector: "app=\(Self.name)")
        )
        .items.filter { $0.status.phase == .running && $0.metadata.deletionTimestamp == nil }
        let own = pods.filter { $0.spec.nodeName == self.options.nodeName }
        let policies = try await client.list(NetworkingV1.NetworkPolicy.self, namespace: "default").items
        let checks: [CheckResult]
        if policies.isEmpty, let name = own.first?.metadata.name,
            let pod = try await node.network(ofPod: name, namespace: "default")
        {
            func addresses(_ pod: CoreV1.Pod) -> [IPAddress] { pod.status.podIPs.compactMap { IPAddress($0.ip) } }
            let network = NetworkChecks(pod: pod, causes: causes, timeout: .seconds(15))
            let neighbours = own.dropFirst().flatMap(addresses)
            let address = IPAddress(service.spec.clusterIP)
            let remotes = pods.filter { $0.spec.nodeName != self.options.nodeName }.map {
                NetworkChecks.Remote(
                    node: $0.spec.nodeName,
                    nodeAddress: IPAddress($0.status.hostIP),
                    addresses: addresses($0)
                )
            }
            async let local = network.local(neighbours, service: address, servicePort: 80)
            async let across = network.across(remotes)
            async let dns = network.dns()
            checks = await local + [across, dns]
        } else {
            checks = await CanaryPods(node: node, causes: causes).run { ProbeTargets() }
        }
        let lines = checks.flatMap(\.findings).flatMap(\.lines).joined(separator: "\n")
        guard !lines.isEmpty else { return }
        self.console.line(lines)
        throw BootstrapError(.notReady, "the sample's pods have no working network: see the findings above")
    }

    private func prove(_ what: String, host: String, port: Int) async throws {
        let url = "http://\(host.asURLHost):\(port)"
        var answers: Set<String> = []
        for _ in 0..<200 where answers.count < Self.replicas {
            if let answer = await Self.ask(host: host, port: port, logger: self.logger) {
                answers.insert(answer)
            } else {
                try await Self.clock.sleep(for: Self.pollInterval)
            }
        }
        guard answers.count == Self.replicas else {
            throw BootstrapError(.notReady, "\(what) \(url) answers from \(answers.count) replicas")
        }
        let way = PrivateNetwork.isInUse ? "inside the cluster," : "curl"
        self.console.line("  \(way) \(url)  →  \(answers.sorted().joined(separator: ", "))")
    }

    /// The way from the machine to the sample of a cluster without root.
    private var wayFromHost: String {
        let ports = PublicationRecord.read(ClusterLayout(self.options))?.entries.map(\.mapping)
        let place = ports?.first { $0.nodePort == self.nodePort }?.place
        return place.map { "curl http://\($0)" } ?? "martlet mctl port-forward service/\(Self.name) 8000:80"
    }

    /// The name of the replica that answers; nil when none does. Each request has a connection of its own, and so a
    /// chance of its own to reach any replica.
    package static func ask(host: String, port: Int, logger: Logger) async -> String? {
        var options = HTTPClientOptions()
        options.version = .http1
        let endpoint = HTTPEndpoint.tcp(host: host, port: port)
        guard let http = try? HTTPClient(endpoint: endpoint, options: options, logger: logger) else { return nil }
        let response = try? await http.execute(HTTPRequestHead(method: "GET", path: "/"), timeout: .seconds(2))
        let text = response?.status == 200 ? try? await response?.body.collect(upTo: 1 << 16) : nil
        await http.shutdown()
        return text.map { String(String(buffer: $0).prefix { !$0.isNewline }) }
    }

    private var deployment: AppsV1.Deployment {
        let labels = ["app": Self.name]
        var deployment = AppsV1.Deployment()
        deployment.metadata.namespace = "default"
        deployment.metadata.name = Self.name
        deployment.metadata.labels = labels
        deployment.spec.replicas = Int32(Self.replicas)
        var selector = MetaV1.LabelSelector()
        selector.matchLabels = labels
        deployment.spec.selector = selector
        deployment.spec.template.metadata.labels = labels
        var container = CoreV1.Container()
        container.name = Self.name
        container.image = SampleImage.name
        container.imagePullPolicy = .ifNotPresent
        // The server is the first process of its pod and has no handler for SIGTERM: there is nothing to wait for.
        deployment.spec.template.spec.terminationGracePeriodSeconds = 1
        var port = CoreV1.ContainerPort()
        port.containerPort = Int32(SampleImage.port)
        port.protocol = .tcp
        container.ports = [port]
        container.livenessProbe = self.probe
        container.readinessProbe = self.probe
        deployment.spec.template.spec.containers = [container]
        return deployment
    }

    /// The node port of the sample's Service, which is 30080 in the default range.
    private var nodePort: Int {
        let range = self.options.apiServer.nodePortRange.ports
        guard !range.contains(30_080) else { return 30_080 }
        return min(range.lowerBound + 80, range.upperBound)
    }

    private var service: CoreV1.Service {
        var service = CoreV1.Service()
        service.metadata.namespace = "default"
        service.metadata.name = Self.name
        service.spec.type = .nodePort
        service.spec.selector = ["app": Self.name]
        var port = CoreV1.ServicePort()
        port.protocol = .tcp
        port.port = 80
        port.targetPort.intVal = Int32(SampleImage.port)
        port.nodePort = Int32(self.nodePort)
        service.spec.ports = [port]
        return service
    }
}
