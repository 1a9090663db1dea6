import Core
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

@testable import Scheduler

struct SchedulerTranscriptTests {
    @Test(arguments: try Transcript.all()) func schedulerAnswersAsRecorded(_ transcript: Transcript) async throws {
        var driver = SchedulerDriver()
        try await transcript.play { try driver.execute($0) }
    }
}

/// Plays API server and informers to a `SchedulerMachine`.
///
/// A kind's name creates or patches an object; nodes have 4 CPUs, pods request `cpu`. `schedule` takes all steps that
/// are due. Their bindings and preemptions stay under way until `accept POD` or `reject POD`.
private struct SchedulerDriver {
    private var machine = SchedulerMachine(schedulerName: "default-scheduler", seed: 1)
    private var now = Instant(nanosecondsSinceEpoch: 0)
    private var nodes: [String: CoreV1.Node] = [:]
    private var pods: [String: CoreV1.Pod] = [:]
    private var claims: [String: CoreV1.PersistentVolumeClaim] = [:]
    /// By the pod's name, oldest first.
    private var writes: [String: [SchedulerMachine.Step]] = [:]

    mutating func execute(_ command: Transcript.Command) throws -> [String] {
        if command.name == "schedule" { return self.schedule() }
        let name: String = try command.word(0)
        switch command.name {
        case "wait": self.now = self.now + (try command.duration(0))
        case "node": self.setNode(name, to: try command.patching(self.nodes[name] ?? Self.node(name)))
        case "delete-node": self.setNode(name, to: nil)
        case "pod":
            let pod = self.pods[name] ?? Self.pod(name, cpu: command.options["cpu"] ?? "0")
            self.setPod(name, to: try command.patching(pod, ignoring: ["cpu"]))
        case "delete-pod": self.setPod(name, to: nil)
        case "budget":
            self.machine.budgetChanged(ObjectKey(name: name), to: try command.patching(PolicyV1.PodDisruptionBudget()))
        case "claim":
            self.set(try command.patching(self.claims[name] ?? .init { $0.metadata.name = name }))
        case "volume":
            let volume = try command.patching(CoreV1.PersistentVolume { $0.metadata.name = name })
            self.machine.volumesChanged(now: self.now) { $0.set(volume, named: name) }
        case "class":
            let storageClass = try command.patching(StorageV1.StorageClass())
            self.machine.volumesChanged(now: self.now) { $0.set(storageClass, named: name) }
        case "accept", "reject": try self.finishWrite(for: name, isAccepted: command.name == "accept")
        default: throw Transcript.Failure("unknown command")
        }
        return []
    }

    private mutating func schedule() -> [String] {
        var lines: [String] = []
        while true {
            let step = self.machine.step(now: self.now)
            switch step {
            case .idle: return lines.isEmpty ? ["idle"] : lines
            case .wait(let until): return lines + ["next attempt in \(DurationText.rounded(until - self.now))"]
            case .bind(let pod, let node):
                lines.append("bind \(pod.metadata.name) to \(node)")
                self.writes[pod.metadata.name, default: []].append(step)
            case .selectNode(let claims):
                for claim in claims {
                    let node = claim.metadata.annotations[VolumeAnnotation.selectedNode] ?? ""
                    lines.append("select \(node) for claim \(claim.metadata.name)")
                    self.set(claim)
                }
            case .report(let pod, let message, let withdrawsNomination):
                let text = "\(pod.metadata.name): \(message)".replacing(" preemption: ", with: "\n  preemption: ")
                lines += text.split(separator: "\n").map(String.init)
                if withdrawsNomination { self.update(pod) { $0.status.nominatedNodeName = "" } }
            case .preempt(let pod, let candidate, let outdone, _, _):
                let victims = candidate.victims.map(\.key.name).joined(separator: ", ")
                lines.append("preempt \(victims) on \(candidate.node) for \(pod.metadata.name)")
                lines += outdone.map { "  \($0.metadata.name) loses its nomination" }
                self.writes[pod.metadata.name, default: []].append(step)
            }
        }
    }

    private mutating func finishWrite(for name: String, isAccepted: Bool) throws {
        switch (self.writes[name]?.first, isAccepted) {
        case (.bind(let pod, let node), true): self.update(pod) { $0.spec.nodeName = node }
        case (.bind(let pod, _), false):
            self.machine.bindingFailed(of: pod, isGone: self.pods[name] == nil, now: self.now)
        case (.preempt(let pod, let candidate, let outdone, _, let plugins), true):
            for victim in candidate.victims { try self.preempt(victim.pod) }
            for other in outdone { self.update(other) { $0.status.nominatedNodeName = "" } }
            self.machine.didPreempt(for: pod, plugins: plugins, now: self.now)
            self.update(pod) { $0.status.nominatedNodeName = candidate.node }
        case (.preempt(let pod, _, _, _, _), false): self.machine.preemptionFailed(for: pod, now: self.now)
        default: throw Transcript.Failure("no write is under way")
        }
        self.writes[name]?.removeFirst()
    }

    private mutating func preempt(_ victim: CoreV1.Pod) throws {
        let patch = PreemptionCondition.patch(victim, schedulerName: "default-scheduler", now: self.now)
        var deleted = try CoreV1.Pod(json: Patch.merge(patch, into: victim.underlying.jsonValue).encoded)
        deleted.metadata.deletionTimestamp = MetaV1.Time(self.now)
        self.update(victim) { $0 = deleted }
    }

    private mutating func update(_ pod: CoreV1.Pod, _ change: (inout CoreV1.Pod) -> Void) {
        guard var current = self.pods[pod.metadata.name], current.metadata.uid == pod.metadata.uid else { return }
        change(&current)
        self.setPod(pod.metadata.name, to: current)
    }

    private mutating func setPod(_ name: String, to pod: CoreV1.Pod?) {
        self.machine.podChanged(from: self.pods[name], to: pod, now: self.now)
        self.pods[name] = pod
    }

    private mutating func setNode(_ name: String, to node: CoreV1.Node?) {
        self.machine.nodeChanged(from: self.nodes[name], to: node, now: self.now)
        self.nodes[name] = node
    }

    private mutating func set(_ claim: CoreV1.PersistentVolumeClaim) {
        self.machine.volumesChanged(now: self.now) { $0.set(claim, ObjectKey(claim.metadata)) }
        self.claims[claim.metadata.name] = claim
    }

    private static func node(_ name: String) -> CoreV1.Node {
        CoreV1.Node {
            $0.metadata.name = name
            for (resource, amount) in ["cpu": "4", "memory": "8Gi", "pods": "110"] {
                $0.status.allocatable[resource] = Resource.Quantity { $0.string = amount }
            }
        }
    }

    private static func pod(_ name: String, cpu: String) -> CoreV1.Pod {
        let container = CoreV1.Container { $0.resources.requests["cpu"] = Resource.Quantity { $0.string = cpu } }
        return CoreV1.Pod {
            $0.metadata.name = name
            $0.spec.containers = [container]
        }
    }
}
