import Core
import KubernetesAPI
import Wire

@testable import Kubelet

/// A pod's machine on a simulated node: actions are answered at once, time passes only when a test says so, and
/// everything that happens is remembered in order.
struct SimulatedPod {
    enum Happening {
        case step(String)
        case event(PodEvent)
        case status(CoreV1.PodStatus)
    }

    var machine: PodMachine
    var now = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
    /// How far somebody has set the machine's clock ahead.
    var wallLead = Duration.zero
    /// What the runtime holds.
    var runtime = PodObservation()
    /// In words: `start web#0`, `stop web`, `event Pulled …`.
    var log: [String] = []
    var events: [PodEvent] = []
    var statuses: [CoreV1.PodStatus] = []
    /// Steps, events and statuses together, with their moments.
    var timeline: [(Instant, Happening)] = []
    /// How often the runtime was asked what it holds.
    var looks = 0
    /// Images the node has.
    var images: Set<String> = ["busybox"]
    /// Images that cannot be pulled, and why.
    var brokenImages: [String: String] = [:]
    var startFailures: [String: StartFailure] = [:]
    var sandboxFailures: [String] = []
    /// What the node says to other resources, one answer after the other; none leaves the question open.
    var answers: [PodResize.Admission] = []
    var resizeFailures: [String] = []
    /// Volumes that cannot be mounted or refreshed, and why.
    var brokenVolumes: [String: String] = [:]
    /// Volumes whose mounts last until the pod ends.
    var hungVolumes: Set<String> = []
    var unmountFailure: String?
    /// The volumes that the node has mounted.
    private var mounted: Set<String> = []
    var probeOutcomes: [String: ProbeOutcome] = [:]
    /// Pre-stop hooks do not end.
    var slowHooks = false
    /// The results of pulls that last until `endPulls`; nil: pulls end at once.
    var heldPulls: [PodInput]?
    /// Containers that ignore the request to stop.
    var stubborn: Set<String> = []
    /// Stubborn containers that were asked to stop.
    private var unanswered: Set<String> = []
    private var wakes: [Instant] = []
    private var counter = 0

    init(_ pod: CoreV1.Pod, runtime: PodObservation = PodObservation(), features: FeatureGates = FeatureGates()) {
        var node = Self.node
        node.features = features
        self.machine = PodMachine(pod: pod, node: node, now: self.now)
        self.runtime = runtime
        self.feed(.desired(pod))
    }

    /// A pod that the machine has not been told of yet.
    init(unseen pod: CoreV1.Pod) {
        self.machine = PodMachine(pod: pod, node: Self.node, now: self.now)
    }

    static let node = NodeFacts(name: "node-1", ips: ["192.168.0.9"], cpuCores: 4, memoryBytes: 8 << 30)

    /// What the machine's clock shows.
    var wall: Instant { self.now + self.wallLead }

    var status: CoreV1.PodStatus { self.machine.status }

    func condition(_ type: CoreV1.PodConditionType) -> CoreV1.PodCondition? {
        self.status.condition(type)
    }

    func container(_ name: String) -> CoreV1.ContainerStatus? {
        self.status.allContainerStatuses.first { $0.name == name }
    }

    /// What was done, without events.
    var steps: [String] { self.log.filter { !$0.hasPrefix("event") } }

    mutating func feed(_ input: PodInput) {
        var inputs = [input]
        while !inputs.isEmpty {
            let before = self.machine.status
            let actions = self.machine.handle(inputs.removeFirst(), now: self.now, wall: self.wall)
            if self.machine.isStatusKnown, self.machine.status != before {
                self.statuses.append(self.status)
                self.timeline.append((self.now, .status(self.status)))
            }
            for action in actions { inputs += self.perform(action) }
            guard !self.machine.phase.isRunning else { continue }
            inputs += self.hungVolumes.sorted().map { .volumeMounted(name: $0, .failure(OperationError("aborted"))) }
            self.hungVolumes = []
        }
    }

    /// Lets time pass, waking the machine whenever it asked for it.
    mutating func advance(by duration: Duration) {
        let end = self.now + duration
        while let wake = self.wakes.min(), wake <= end {
            self.wakes.removeAll { $0 == wake }
            self.now = max(self.now, wake)
            self.feed(.timer)
        }
        self.now = end
    }

    /// The kubelet is stopped for a while: what was due meanwhile comes, once, when it goes on.
    mutating func suspend(for duration: Duration) {
        self.now = self.now + duration
        let isDue = self.wakes.contains { $0 <= self.now }
        self.wakes.removeAll { $0 <= self.now }
        if isDue { self.feed(.timer) }
    }

    /// A container ends by itself.
    mutating func exit(_ name: String, code: Int32, reason: String = "") {
        guard var container = self.runtime.latest(name), container.state == .running else { return }
        container.state = .exited
        container.exitCode = code
        container.reason = reason
        container.finishedAt = self.wall
        self.runtime.merge(container)
        self.feed(.runtimeChanged(nil))
        if self.unanswered.remove(container.id) != nil { self.feed(.containerStopped(id: container.id, container)) }
    }

    /// The sandbox dies, with all that ran in it.
    mutating func killSandbox() {
        guard let sandbox = self.runtime.sandboxes.first else { return }
        self.runtime.markStopped(sandbox: sandbox.id)
        for var container in self.runtime.containers where container.state == .running {
            container.state = .exited
            container.exitCode = 137
            container.finishedAt = self.wall
            self.runtime.merge(container)
        }
        self.feed(.runtimeChanged(nil))
    }

    mutating func endPulls() {
        for result in self.heldPulls.take() ?? [] { self.feed(result) }
    }

    private mutating func perform(_ action: PodAction) -> [PodInput] {
        switch action {
        case .observe:
            self.looks += 1
            return [.observed(.success(self.runtime))]
        case .prepareVolumes: return self.note("mount", [.volumesPrepared(.success(self.mounted.sorted()))])
        case .mountVolume(let volume): return self.mount(volume)
        case .unmountVolumes:
            let result: Result<Void, OperationError> =
                self.unmountFailure.map { .failure(OperationError($0)) } ?? .success(())
            return self.note("unmount", [.volumesUnmounted(result)])
        case .runSandbox(let attempt): return self.runSandbox(attempt)
        case .stopSandbox(let id):
            self.runtime.markStopped(sandbox: id)
            return self.note("stop-sandbox \(id)", [.sandboxStopped(id: id, .success(()))])
        case .inspectImage(let name):
            let image = self.image(of: name)
            let found = self.images.contains(image) ? PulledImage(reference: "sha256:\(image)") : nil
            return [.imageInspected(container: name, .success(found))]
        case .pullImage(let name):
            let image = self.image(of: name)
            let result = PodInput.imagePulled(container: name, self.pull(image))
            self.heldPulls?.append(result)
            return self.note("pull \(image)", self.heldPulls == nil ? [result] : [])
        case .startContainer(let request): return self.start(request)
        case .runPreStop(let id, let name, _):
            return self.note("hook \(name)", self.slowHooks ? [] : [.preStopRan(id: id)])
        case .stopContainer(let id, let name, let grace):
            return self.note("stop \(name) \(DurationText.rounded(grace))", self.stop(id))
        case .removeContainers(let ids), .resetContainers(let ids):
            self.runtime.remove(containers: Set(ids))
            return self.note("remove \(ids.joined(separator: ","))", [.containersRemoved(ids: ids)])
        case .removeFromRuntime:
            self.runtime = PodObservation()
            return self.note("remove-pod", [.podRemovedFromRuntime(.success(()))])
        case .probe(let name, let id, let kind):
            let outcome = self.probeOutcomes["\(name)/\(kind.rawValue)"] ?? .success
            return [.probed(container: name, id: id, kind, outcome)]
        case .admitResize(let pod):
            return self.note("ask", self.answers.isEmpty ? [] : [.resizeAdmission(pod, self.answers.removeFirst())])
        case .applyResources(let request): return self.resize(request)
        case .deleteObject: return self.note("delete", [.objectDeleted])
        case .event(let event):
            self.events.append(event)
            self.log.append("event \(event.reason) \(event.message)")
            self.timeline.append((self.now, .event(event)))
            return []
        case .wake(let at):
            self.wakes.append(at)
            return []
        }
    }

    private mutating func note(_ line: String, _ inputs: [PodInput]) -> [PodInput] {
        self.log.append(line)
        self.timeline.append((self.now, .step(line)))
        return inputs
    }

    /// A projected volume has a token, which is due after eight minutes.
    private mutating func mount(_ volume: PodVolume) -> [PodInput] {
        if self.hungVolumes.contains(volume.name) { return [] }
        if let text = self.brokenVolumes[volume.name] {
            let error = OperationError(text, isAttachmentLimit: text == "node is full")
            return [.volumeMounted(name: volume.name, .failure(error))]
        }
        self.mounted.insert(volume.name)
        let refreshAt = volume.spec.volumeSource.projected == nil ? nil : self.now + .seconds(480)
        return self.note("mount \(volume.name)", [.volumeMounted(name: volume.name, .success(refreshAt))])
    }

    private mutating func resize(_ request: ResizeRequest) -> [PodInput] {
        var line = "resize \(request.containers.joined(separator: ","))"
        if !request.loweredMemory.isEmpty { line += " if the memory is free" }
        guard self.resizeFailures.isEmpty else {
            let error = OperationError(self.resizeFailures.removeFirst())
            return self.note(line, [.resourcesApplied([:], .failure(error))])
        }
        let desired = self.machine.desired
        let given = request.containers.compactMap(desired.container).map {
            ($0.name, ContainerSize($0, in: desired.pod.spec))
        }
        return self.note(line, [.resourcesApplied(Dictionary(uniqueKeysWithValues: given), .success(()))])
    }

    private func image(of name: String) -> String { self.machine.desired.container(name)?.image ?? "" }

    private mutating func pull(_ image: String) -> Result<PulledImage, OperationError> {
        if let error = self.brokenImages[image] { return .failure(OperationError(error)) }
        self.images.insert(image)
        return .success(PulledImage(reference: "sha256:\(image)", sizeBytes: 42, duration: .milliseconds(1500)))
    }

    private mutating func runSandbox(_ attempt: UInt32) -> [PodInput] {
        if !self.sandboxFailures.isEmpty {
            let error = OperationError(self.sandboxFailures.removeFirst())
            return self.note("run-sandbox \(attempt)", [.sandboxStarted(.failure(error))])
        }
        let sandbox = ObservedSandbox(
            id: "s\(attempt)",
            attempt: attempt,
            isReady: true,
            createdAt: self.wall,
            ips: ["10.244.0.\(attempt + 2)"]
        )
        self.runtime.merge(sandbox)
        return self.note("run-sandbox \(attempt)", [.sandboxStarted(.success(sandbox))])
    }

    private mutating func start(_ request: StartRequest) -> [PodInput] {
        self.runtime.remove(containers: Set(request.replacing))
        self.counter += 1
        let line = "start \(request.name)#\(request.restartCount)"
        var container = ObservedContainer(
            id: "c\(self.counter)",
            sandboxID: request.sandboxID,
            name: request.name,
            attempt: request.attempt,
            state: .running,
            createdAt: self.wall + .nanoseconds(self.counter)
        )
        container.startedAt = self.wall
        container.restartCount = request.restartCount
        container.imageID = request.imageReference
        container.hash = self.machine.desired.container(request.name).map(ContainerHash.of) ?? ""
        guard let failure = self.startFailures[request.name] else {
            self.runtime.merge(container)
            return self.note(line, [.containerStarted(name: request.name, container, nil)])
        }
        switch failure.stage {
        case .config, .create: return self.note(line, [.containerStarted(name: request.name, nil, failure)])
        case .run:
            container.state = .exited
            container.startedAt = nil
            container.exitCode = 128
            container.finishedAt = self.wall
            container.reason = "StartError"
        case .postStart: break
        }
        self.runtime.merge(container)
        return self.note(line, [.containerStarted(name: request.name, container, failure)])
    }

    private mutating func stop(_ id: String) -> [PodInput] {
        guard var container = self.runtime.containers.first(where: { $0.id == id }) else {
            return [.containerStopped(id: id, nil)]
        }
        if self.stubborn.contains(container.name), container.state == .running {
            self.unanswered.insert(id)
            return []
        }
        if container.state == .running {
            container.state = .exited
            container.exitCode = 143
            container.finishedAt = self.wall
            self.runtime.merge(container)
        }
        return [.containerStopped(id: id, container)]
    }
}

/// A pod of containers of one image, to begin tests from.
func makePod(
    _ names: String...,
    initial: [String] = [],
    restartPolicy: String = "Always",
    image: String = "busybox"
) -> CoreV1.Pod {
    var pod = CoreV1.Pod()
    pod.metadata.name = "p"
    pod.metadata.namespace = "default"
    pod.metadata.uid = "u1"
    pod.spec.restartPolicy = .init(rawValue: restartPolicy)
    pod.spec.containers = names.map { name in
        CoreV1.Container {
            $0.name = name
            $0.image = image
        }
    }
    pod.spec.initContainers = initial.map { name in
        CoreV1.Container {
            $0.name = name
            $0.image = image
        }
    }
    return pod
}

extension CoreV1.Pod {
    /// The pod with one more volume, which its first container mounts. By default it is that of a ConfigMap.
    func mounting(_ name: String, _ source: CoreV1.VolumeSource? = nil) -> CoreV1.Pod {
        var pod = self
        let source = source ?? CoreV1.VolumeSource { $0.configMap = CoreV1.ConfigMapVolumeSource() }
        pod.spec.volumes.append(
            CoreV1.Volume {
                $0.name = name
                $0.volumeSource = source
            }
        )
        pod.spec.containers[0].volumeMounts.append(
            CoreV1.VolumeMount {
                $0.name = name
                $0.mountPath = "/\(name)"
            }
        )
        return pod
    }

    /// The pod as the API server shows it once its deletion is asked for.
    func deleted(grace: Int64) -> CoreV1.Pod {
        var pod = self
        pod.metadata.deletionTimestamp = MetaV1.Time(Instant(nanosecondsSinceEpoch: 1_700_000_100_000_000_000))
        pod.metadata.deletionGracePeriodSeconds = grace
        return pod
    }
}
