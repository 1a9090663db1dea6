import Core
import KubernetesAPI
import Linux
import Runtime
import Synchronization
import TestSupport
import Wire

@testable import Kubelet

/// The pods of a kubelet on a real runtime, with an API server that is only remembered.
struct KubeletFixture {
    /// What the kubelet told and asked.
    final class Cluster: PodCluster {
        struct State {
            var statuses: [String: CoreV1.PodStatus] = [:]
            var deleted: Set<String> = []
            /// The uids of pods that nobody may write any more.
            var gone: Set<String> = []
            var events: [String] = []
            var configMaps: [String: CoreV1.ConfigMap] = [:]
            var secrets: [String: CoreV1.Secret] = [:]
            var services: [CoreV1.Service]? = []
            /// By the claim that is bound to them.
            var volumes: [String: CoreV1.PersistentVolume] = [:]
            var claims: [String: CoreV1.PersistentVolumeClaim] = [:]
            var runtimeClasses: [String: NodeV1.RuntimeClass] = [:]
            /// How many service-account tokens were given out, and how soon each is to be renewed.
            var tokens = 0
            var tokenLifetime = Duration.seconds(3600)
            var nodes: [String: CoreV1.Node] = [:]
            var drivers: [String: StorageV1.CSIDriver] = [:]
            var attachments: [String: StorageV1.VolumeAttachment] = [:]
        }
        let state = Mutex(State())

        func configMap(_ name: String, namespace: String) async throws -> CoreV1.ConfigMap? {
            self.state.withLock { $0.configMaps[name] }
        }

        func secret(_ name: String, namespace: String) async throws -> CoreV1.Secret? {
            self.state.withLock { $0.secrets[name] }
        }

        func trustBundles() async throws -> [CertificatesV1.ClusterTrustBundle] { [] }
        func services() -> [CoreV1.Service]? { self.state.withLock { $0.services } }

        func runtimeClass(_ name: String) async throws -> NodeV1.RuntimeClass? {
            self.state.withLock { $0.runtimeClasses[name] }
        }

        func node(_ name: String) async throws -> CoreV1.Node? { self.state.withLock { $0.nodes[name] } }

        func currentNode(_ name: String) async throws -> CoreV1.Node? { try await self.node(name) }

        func csiDriver(_ name: String) async throws -> StorageV1.CSIDriver? {
            self.state.withLock { $0.drivers[name] }
        }

        func volumeAttachment(_ name: String) async throws -> StorageV1.VolumeAttachment? {
            self.state.withLock { $0.attachments[name] }
        }

        func claim(_ name: String, namespace: String) async throws -> CoreV1.PersistentVolumeClaim? {
            self.state.withLock { $0.claims[name] }
        }

        func writeStatus(of claim: CoreV1.PersistentVolumeClaim) async throws -> CoreV1.PersistentVolumeClaim {
            self.state.withLock { $0.claims[claim.metadata.name] = claim }
            return claim
        }

        func volume(ofClaim name: String, for pod: CoreV1.Pod) async throws -> CoreV1.PersistentVolume {
            guard let volume = self.state.withLock({ $0.volumes[name] }) else {
                throw OperationError("persistentvolumeclaim \"\(name)\" not found")
            }
            return volume
        }

        func token(
            for pod: CoreV1.Pod,
            _ projection: CoreV1.ServiceAccountTokenProjection
        ) async throws -> (text: String, renewAfter: Duration, expiration: MetaV1.Time) {
            self.state.withLock { state in
                state.tokens += 1
                return ("token \(state.tokens)", state.tokenLifetime, MetaV1.Time(Instant(nanosecondsSinceEpoch: 0)))
            }
        }

        func requestCertificate(for pod: CoreV1.Pod, _ projection: CoreV1.PodCertificateProjection, _ proof: [UInt8])
            async throws -> String
        {
            throw OperationError("the fixture has no signer")
        }

        func certificateRequest(_ name: String, of pod: CoreV1.Pod) async throws -> CertificatesV1
            .PodCertificateRequest?
        {
            nil
        }

        func writeStatus(of pod: CoreV1.Pod) async throws -> StatusWriter.Answer {
            try self.check(pod)
            self.state.withLock { $0.statuses[pod.metadata.uid] = pod.status }
            return .stored(pod)
        }

        func delete(_ pod: CoreV1.Pod) async throws {
            try self.check(pod)
            self.state.withLock { _ = $0.deleted.insert(pod.metadata.uid) }
        }

        private func check(_ pod: CoreV1.Pod) throws {
            guard self.state.withLock({ $0.gone.contains(pod.metadata.uid) }) else { return }
            let pods = GroupResource(group: "", resource: "pods")
            throw StatusError.forbidden(pods, pod.metadata.name, "no relationship found between node and this object")
        }

        /// Waits for an event that ends with the text.
        func awaitEvent(_ text: String) async throws {
            try await eventually(text) { self.state.withLock { $0.events.contains { $0.hasSuffix(text) } } }
        }

        func record(_ event: PodEvent, about claim: CoreV1.PersistentVolumeClaim) {
            self.state.withLock { $0.events.append("\(claim.metadata.name): \(event.reason)") }
        }

        func record(_ event: PodEvent, about pod: CoreV1.Pod) {
            self.state.withLock { $0.events.append("\(event.reason): \(event.message)") }
        }
    }

    let cluster: Cluster
    let pods: PodManager
    let tools: PodTools
    let pressure: NodePressureState
    let provider: StatsProvider

    var context: KubeletContext { self.tools.context }
    var configuration: Kubelet.Configuration { self.context.configuration }

    /// Runs `body` with a kubelet whose runtime has the BusyBox image, and whose cluster is empty.
    static func withBusybox(_ body: (KubeletFixture) async throws -> Void) async throws {
        try await RuntimeFixture.withBusybox { try await Self.run($0, Cluster(), body) }
    }

    /// Runs a kubelet's pods for as long as the body does; what runs then goes on running.
    static func run(
        _ runtime: some CRIFixture,
        _ cluster: Cluster,
        resources: ResourceManager? = nil,
        csi: CSIMounter? = nil,
        groupsPods: Bool = false,
        configure: (inout Kubelet.Configuration) -> Void = { _ in },
        _ body: (KubeletFixture) async throws -> Void
    ) async throws {
        var configuration = Kubelet.Configuration(
            nodeName: "node-1",
            nodeIPs: ["127.0.0.1"],
            runtimeSocketPath: runtime.address
        )
        configuration.rootDirectory = runtime.scratch + "/kubelet"
        configuration.podLogsDirectory = runtime.scratch + "/logs"
        configuration.logMaxBytes = 4096
        configuration.cgroupRoot = runtime.cgroupParent
        configure(&configuration)
        let cri = CRIClient(runtime.client)
        let version = try await cri.version()
        var cgroups: PodCgroups?
        if groupsPods {
            cgroups = PodCgroups(
                configuration,
                machine: MachineFacts.read(),
                writer: try configuration.cgroupDriver.writer(clock: SystemWallClock()),
                logger: RuntimeFixture.logger
            )
            try await cgroups?.start()
        }
        let context = KubeletContext(
            cri: cri,
            configuration: configuration,
            node: NodeFacts(name: "node-1", ips: ["127.0.0.1"], runtimeName: version.runtimeName),
            system: LinuxSystemCalls(),
            clock: SystemWallClock(),
            logger: RuntimeFixture.logger
        )
        let tools = PodTools(
            context: context,
            cluster: cluster,
            resources: resources,
            csi: csi,
            cgroups: cgroups,
            pulls: try PullRecords(configuration),
            users: UserNamespaces(configuration)
        )
        let pressure = NodePressureState()
        let admission = PodAdmission(
            context: context,
            cluster: cluster,
            pressure: pressure,
            shutdown: ShutdownState(),
            sysctls: SysctlAllowList(),
            resources: resources
        )
        let layout = CgroupLayout(try context.system.mountTable())
        let provider = StatsProvider(context: context, csi: csi, cgroups: layout)
        let pods = PodManager(tools: tools, admission: admission, references: nil)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await pods.run() }
            group.addTask { await provider.directories.run() }
            group.addTask {
                await RuntimeWatcher(context: context, pods: pods).run()
            }
            try await body(
                KubeletFixture(cluster: cluster, pods: pods, tools: tools, pressure: pressure, provider: provider)
            )
            group.cancelAll()
        }
    }

    /// A pod of one container that runs a script.
    func pod(_ name: String, _ script: String, _ change: (inout CoreV1.Pod) -> Void = { _ in }) -> CoreV1.Pod {
        var pod = CoreV1.Pod()
        pod.metadata.name = name
        pod.metadata.namespace = "default"
        pod.metadata.uid = "uid-" + name
        pod.spec.restartPolicy = "Always"
        pod.spec.terminationGracePeriodSeconds = 2
        pod.spec.containers = [
            CoreV1.Container {
                $0.name = "c"
                $0.image = "busybox:test"
                $0.imagePullPolicy = "IfNotPresent"
                $0.command = ["/bin/sh", "-c", script]
            }
        ]
        change(&pod)
        return pod
    }

    /// Suspends until the pod's status is as wanted.
    func wait(
        for pod: CoreV1.Pod,
        _ isWanted: (CoreV1.PodStatus) -> Bool
    ) async throws -> CoreV1.PodStatus {
        var events: [String] { self.cluster.state.withLock { $0.events } }
        return try await eventualValue("pod \(pod.metadata.name) must become as wanted; events: \(events)") {
            let status = self.cluster.state.withLock { $0.statuses[pod.metadata.uid] }
            return status.flatMap { isWanted($0) ? $0 : nil }
        }
    }

    /// Asks for the pod's deletion and suspends until nothing of it is left.
    func delete(_ pod: CoreV1.Pod) async throws {
        var pod = pod
        pod.metadata.deletionTimestamp = MetaV1.Time(self.context.clock.now())
        pod.metadata.deletionGracePeriodSeconds = 1
        self.pods.update(pod)
        try await self.waitUntilForgotten(pod)
    }

    /// Gives a pod to the kubelet, and waits until it is Running.
    func start(_ pod: CoreV1.Pod) async throws {
        self.pods.update(pod)
        _ = try await self.wait(for: pod) { $0.phase == "Running" }
    }

    func waitUntilForgotten(_ pod: CoreV1.Pod) async throws {
        try await eventually { !self.pods.knows(uid: pod.metadata.uid) }
    }

    func log(_ pod: CoreV1.Pod, restart: Int32 = 0) async throws -> String {
        let path = PodPaths(self.configuration, pod.metadata).logs + "/c/\(restart).log"
        let output = Mutex<[UInt8]>([])
        let file = try await ContainerLogFile(ContainerLogFile.Place(path))
        try await LogReader(options: LogOptions(), clock: SystemWallClock()) { false }.read(file) { bytes in
            output.withLock { $0 += bytes }
        }
        return String(decoding: output.withLock { $0 }, as: UTF8.self)
    }
}
