import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// Nodes of a simulation whose kubelets speak, or do not. What is bound to a node runs while its kubelet speaks.
struct SimulatedNodes {
    /// What can be stopped for a while.
    enum Part: CaseIterable { case machine, controllers, kubelets }

    var simulation: Simulation
    /// Nodes whose kubelets work.
    var speaking: Set<String>
    /// How far kubelets have come with their pods, by uid.
    private var progress: [String: Int] = [:]

    /// Nodes that have all been heard for longer than the grace period, with a pod on each.
    init(_ names: [String], others: [any Controller] = [], zone: (String) -> String = { _ in "" }) {
        let monitor = NodeMonitor()
        self.simulation = Simulation(
            [
                NodeLifecycleController(monitor: monitor), TaintEvictionController(monitor: monitor),
                PodGarbageController(terminatedPodThreshold: 3),
            ] + others
        )
        self.speaking = Set(names)
        for name in names {
            self.register(name, zone: zone(name))
            self.simulation.create(
                CoordinationV1.Lease {
                    $0.metadata.namespace = "kube-node-lease"
                    $0.metadata.name = name
                }
            )
            self.simulation.create(Self.pod("pod-of-\(name)", on: name, tolerations: [Self.toleration(seconds: 300)]))
        }
        self.pass(seconds: 60)
    }

    mutating func register(_ name: String, zone: String = "") {
        let now = self.simulation.now
        self.simulation.create(
            CoreV1.Node {
                $0.metadata.name = name
                if !zone.isEmpty { $0.metadata.labels = ["topology.kubernetes.io/zone": zone] }
                $0.status.conditions = [Self.ready("True", at: now)]
            }
        )
    }

    private static func ready(_ status: String, at now: Instant) -> CoreV1.NodeCondition {
        CoreV1.NodeCondition {
            $0.type = "Ready"
            $0.status = .init(rawValue: status)
            $0.lastHeartbeatTime = MetaV1.Time(now)
        }
    }

    static func pod(_ name: String, on node: String, tolerations: [CoreV1.Toleration]) -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.spec.nodeName = node
            $0.spec.tolerations = tolerations
        }
    }

    /// - Parameter seconds: nil for as long as it takes.
    static func toleration(of key: String = "", seconds: Int64?) -> CoreV1.Toleration {
        CoreV1.Toleration {
            $0.key = key
            $0.operator = "Exists"
            $0.effect = "NoExecute"
            $0.tolerationSeconds = seconds
        }
    }

    /// As `kubectl taint` does it.
    mutating func taint(_ name: String, _ key: String) {
        self.simulation.change(CoreV1.Node.self, ObjectKey(name: name)) {
            $0.spec.taints.append(
                CoreV1.Taint {
                    $0.key = key
                    $0.effect = "NoExecute"
                }
            )
        }
    }

    // MARK: Time

    /// Lets time pass in which controllers work and kubelets that speak do so.
    mutating func pass(seconds: Int) {
        for _ in 0..<max(1, seconds / 5) {
            self.simulation.advance(by: .seconds(5))
            self.speak()
            self.control()
        }
    }

    /// Lets time pass in which something is stopped, and its timers fire after it before it gets any update.
    mutating func stop(_ part: Part, seconds: Int) {
        for second in stride(from: 0, to: seconds, by: 5) {
            self.simulation.advance(by: .seconds(min(5, seconds - second)))
            switch part {
            case .machine: break
            case .controllers: self.speak()
            case .kubelets: self.control()
            }
        }
        self.simulation.settle()
    }

    // MARK: Components

    private mutating func control() {
        for pod in self.simulation.world.list(CoreV1.Pod.self) where pod.spec.nodeName.isEmpty { self.bind(pod) }
        self.simulation.settle()
    }

    /// Binds a pod to the node without taints that has the fewest.
    private mutating func bind(_ pod: CoreV1.Pod) {
        let world = self.simulation.world
        let nodes = world.list(CoreV1.Node.self).filter(\.spec.taints.isEmpty).map(\.metadata.name)
        let loads = nodes.map { (world.list(CoreV1.Pod.self, by: .nodeName, $0).count, $0) }
        guard let (_, node) = loads.min(by: <) else { return }
        self.simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.spec.nodeName = node }
    }

    private mutating func speak() {
        let now = self.simulation.now
        for name in self.speaking.sorted() {
            let lease = ObjectKey(namespace: "kube-node-lease", name: name)
            self.simulation.change(CoordinationV1.Lease.self, lease) { $0.spec.renewTime = MetaV1.MicroTime(now) }
            let node = ObjectKey(name: name)
            let isKnown = self.simulation.world.get(CoreV1.Node.self, node)?.status.conditions.first?.status == "True"
            if !isKnown {
                self.simulation.change(CoreV1.Node.self, node) { $0.status.conditions = [Self.ready("True", at: now)] }
            }
            for pod in self.simulation.world.list(CoreV1.Pod.self, by: .nodeName, name) { self.run(pod) }
        }
    }

    /// A kubelet takes a pod a step further, from pending to running to ready, and writes what differs.
    private mutating func run(_ pod: CoreV1.Pod) {
        let key = ObjectKey(pod.metadata)
        guard pod.metadata.deletionTimestamp == nil else { return self.simulation.remove(CoreV1.Pod.resource, key) }
        guard !["Succeeded", "Failed"].contains(pod.status.phase) else { return }
        let step = min(2, self.progress[pod.metadata.uid].map { $0 + 1 } ?? 0)
        self.progress[pod.metadata.uid] = step
        let phase: CoreV1.PodPhase = step > 0 ? .running : .pending
        let readiness: MetaV1.ConditionStatus = step > 1 ? .true : .false
        let old = pod.status.conditions.first { $0.type == "Ready" }
        guard pod.status.phase != phase || old?.status != readiness else { return }
        let now = MetaV1.Time(self.simulation.now)
        let address = "10.244.0.\(self.progress.count)"
        self.simulation.change(CoreV1.Pod.self, key) {
            $0.status.phase = phase
            if $0.status.podIP.isEmpty { $0.status.podIP = address }
            $0.status.conditions = [
                CoreV1.PodCondition {
                    $0.type = "Ready"
                    $0.status = readiness
                    $0.lastTransitionTime = now
                }
            ]
        }
    }

    // MARK: What has become of it

    /// The taints of a node: `unreachable:NoExecute`.
    func taints(_ name: String) -> [String] {
        let taints = self.simulation.world.get(CoreV1.Node.self, ObjectKey(name: name))?.spec.taints ?? []
        return taints.map { "\($0.key.split(separator: "/").last ?? ""):\($0.effect)" }.sorted()
    }

    /// Nodes that are losing their pods.
    var evicting: [String] {
        self.simulation.world.list(CoreV1.Node.self).map(\.metadata.name).filter { name in
            self.taints(name).contains { $0.hasSuffix("NoExecute") }
        }
    }

    var pods: [String] { self.simulation.world.list(CoreV1.Pod.self).map(\.metadata.name) }
}
