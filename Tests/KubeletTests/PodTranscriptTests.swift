import Core
import KubernetesAPI
import TestSupport
import Testing
import Wire

@testable import Kubelet

struct PodTranscriptTests {
    @Test(arguments: try Transcript.all()) func podLivesAsRecorded(_ transcript: Transcript) async throws {
        var driver = PodDriver()
        try await transcript.play { try driver.execute($0) }
    }
}

/// Plays user and node to a `SimulatedPod`.
///
/// `spec`, `init NAME`, `container NAME` and `volume NAME KIND` patch the manifest, which the kubelet sees from
/// `start-kubelet` on. Output is, with the time: what the kubelet does, its events but those of every start, and (`=`)
/// each change of the status.
private struct PodDriver {
    private static let routineEvents: Set = ["Pulling", "Pulled", "Created", "Started"]

    private var manifest = makePod()
    private var pod = SimulatedPod(unseen: makePod())
    private var startedAt: Instant?
    private var shownStatus: [String] = []

    mutating func execute(_ command: Transcript.Command) throws -> [String] {
        let before = self.manifest
        switch command.name {
        case "spec": self.manifest.spec = try command.patching(self.manifest.spec)
        case "init": try Self.patch(&self.manifest.spec.initContainers, by: command)
        case "container": try Self.patch(&self.manifest.spec.containers, by: command)
        case "volume": self.addVolume(try command.word(0), kind: try command.word(1), for: command.options["for"])
        case "delete": self.manifest = self.manifest.deleted(grace: try command.option("grace", as: Int64.self) ?? 30)
        case "start-kubelet": self.startKubelet()
        case "condition":
            let condition = try #require(self.pod.condition(.init(rawValue: try command.word(0))))
            return [[condition.status.rawValue, condition.message].filter { !$0.isEmpty }.joined(separator: ": ")]
        default: try self.actOnNode(command)
        }
        if self.startedAt != nil, self.manifest != before { self.pod.feed(.desired(self.manifest)) }
        defer { self.pod.timeline = [] }
        return self.pod.timeline.flatMap { moment, happening in
            let time = DurationText.rounded(moment - (self.startedAt ?? moment))
            return self.lines(of: happening).map { "\(time) \($0)" }
        }
    }

    /// The commands with `error=` let an operation fail from now on, and work again without it.
    private mutating func actOnNode(_ command: Transcript.Command) throws {
        let error = command.options["error"]
        switch command.name {
        case "wait": self.pod.advance(by: try command.duration(0))
        case "exit": self.pod.exit(try command.word(0), code: try command.word(1, as: Int32.self))
        case "pulls": self.pod.brokenImages[try command.word(0)] = error
        case "probes": self.pod.probeOutcomes[try command.word(0)] = error.map(ProbeOutcome.failure)
        case "starts":
            self.pod.startFailures[try command.word(0)] = try error.map {
                StartFailure(try #require(StartFailure.Stage(rawValue: $0)), "it failed")
            }
        case "mounts": self.pod.brokenVolumes[try command.word(0)] = error
        case "unmounts": self.pod.unmountFailure = error
        case "hang-mounts": self.pod.hungVolumes = Set(command.words)
        case "fail-sandboxes": self.pod.sandboxFailures = command.words
        case "ignore-sigterm": self.pod.stubborn = Set(command.words)
        case "remove-image": self.pod.images.remove(try command.word(0))
        case "hold-pulls": self.pod.heldPulls = []
        case "end-pulls": self.pod.endPulls()
        case "hold-hooks": self.pod.slowHooks = true
        case "end-hook":
            let container = try #require(self.pod.runtime.latest(try command.word(0)))
            self.pod.feed(.preStopRan(id: container.id))
        case "change-configmap": self.pod.feed(.referencesChanged)
        case "evict":
            let grace = try command.duration(0)
            self.pod.feed(.ended(PodEnd(reason: PodEnd.evicted, message: "low", grace: grace, isDisruption: true)))
        case "kill-sandbox": self.pod.killSandbox()
        case "wipe-runtime":
            self.pod.runtime = PodObservation()
            self.pod.feed(.runtimeChanged(nil))
        default: throw Transcript.Failure("unknown command")
        }
    }

    /// - Parameter user: `nobody`, the name of a new ephemeral container, or nil for the first container.
    private mutating func addVolume(_ name: String, kind: String, for user: String?) {
        let source = CoreV1.VolumeSource {
            if kind == "configMap" { $0.configMap = CoreV1.ConfigMapVolumeSource() }
            if kind == "token" { $0.projected = CoreV1.ProjectedVolumeSource() }
            if kind == "nfs" { $0.nfs = CoreV1.NFSVolumeSource() }
        }
        self.manifest = self.manifest.mounting(name, source)
        guard let user else { return }
        let mount = self.manifest.spec.containers[0].volumeMounts.removeLast()
        guard user != "nobody" else { return }
        self.manifest.spec.ephemeralContainers.append(
            CoreV1.EphemeralContainer {
                $0.ephemeralContainerCommon.name = user
                $0.ephemeralContainerCommon.image = "busybox"
                $0.ephemeralContainerCommon.volumeMounts = [mount]
            }
        )
    }

    /// A new kubelet knows the pod with its last status, and what the runtime holds.
    private mutating func startKubelet() {
        var stored = self.manifest
        stored.status = self.pod.status
        self.startedAt = self.startedAt ?? self.pod.now
        self.pod.machine = PodMachine(pod: stored, node: SimulatedPod.node, now: self.pod.wall)
        self.pod.feed(.desired(stored))
    }

    private static func patch(_ containers: inout [CoreV1.Container], by command: Transcript.Command) throws {
        let name: String = try command.word(0)
        if !containers.contains(where: { $0.name == name }) { containers += makePod(name).spec.containers }
        containers = try containers.map { $0.name == name ? try command.patching($0) : $0 }
    }

    private mutating func lines(of happening: SimulatedPod.Happening) -> [String] {
        switch happening {
        case .step(let text): return [text]
        case .event(let event):
            return Self.routineEvents.contains(event.reason) ? [] : ["event \(event.reason): \(event.message)"]
        case .status(let status):
            let parts = (status.initContainerStatuses + status.containerStatuses).map(Self.text) + [Self.text(status)]
            let changed = parts.filter { !self.shownStatus.contains($0) }
            self.shownStatus = parts
            return changed.isEmpty ? [] : ["= " + changed.joined(separator: "; ")]
        }
    }

    private static func text(_ status: CoreV1.PodStatus) -> String {
        let conditions = status.conditions.filter { $0.status == "True" }.map(\.type.rawValue)
        let words =
            ["pod", status.phase.rawValue, status.reason] + ["Ready", "DisruptionTarget"].filter(conditions.contains)
        return words.filter { !$0.isEmpty }.joined(separator: " ")
    }

    private static func text(_ status: CoreV1.ContainerStatus) -> String {
        var words = ["\(status.name)#\(status.restartCount)"]
        if let waiting = status.state.waiting { words.append(waiting.reason) }
        if let end = status.state.terminated { words.append("\(end.reason)(\(end.exitCode))") }
        if status.state.running != nil {
            words += ["runs", String(status.imageID.trimmingPrefix("sha256:"))]
            if !status.ready { words.append(status.started == true ? "unready" : "unstarted") }
        }
        if let last = status.lastState.terminated { words.append("last=\(last.exitCode)") }
        return words.joined(separator: " ")
    }
}
