import APIRules
import Core
import Documents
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
/// are due. Their writes and calls stay under way until `accept POD [NODES]` or `reject POD`. `configure` starts anew
/// with these fields of a KubeSchedulerConfiguration.
private struct SchedulerDriver: ~Copyable {
    private var machine = SchedulerMachine(SchedulerSettings(), seed: 1)
    private var now = Instant(nanosecondsSinceEpoch: 0)
    private var nodes: [String: CoreV1.Node] = [:]
    private var pods: [String: CoreV1.Pod] = [:]
    private var claims: [String: CoreV1.PersistentVolumeClaim] = [:]
    private var volumes: [String: CoreV1.PersistentVolume] = [:]
    /// By the pod's name, oldest first.
    private var writes: [String: [SchedulerMachine.Step]] = [:]

    mutating func execute(_ command: Transcript.Command) throws -> [String] {
        if command.name == "schedule" { return self.schedule() }
        if command.name == "configure" {
            let settings = try SchedulerSettings(fields: command.options.map { "\($0): \($1)" }.joined(separator: "\n"))
            self.machine = SchedulerMachine(settings, seed: 1)
            return []
        }
        let name: String = try command.word(0)
        switch command.name {
        case "wait": self.now = self.now + (try command.duration(0))
        case "node": self.setNode(name, to: try command.patching(self.nodes[name] ?? CoreV1.Node.empty(name)))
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
            self.set(try command.patching(self.volumes[name] ?? .init { $0.metadata.name = name }))
        case "class":
            let storageClass = try command.patching(StorageV1.StorageClass())
            self.machine.storageChanged(now: self.now) { $0.volumes.classes[name] = storageClass }
        case "accept", "reject":
            try self.finishWrite(for: name, isAccepted: command.name == "accept", nodes: Array(command.words[1...]))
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
            case .report(let pod, let message, let withdrawsNomination):
                let text = "\(pod.key.name): \(message)"
                    .replacing(" preemption: ", with: "\n  preemption: ")
                lines += text.split(separator: "\n").map(String.init)
                if withdrawsNomination { self.update(pod.pod) { $0.status.nominatedNodeName = "" } }
            case .reportError(let pod, let message):
                lines.append("\(pod.key.name): error: \(message)")
                self.update(pod.pod) { $0.status.nominatedNodeName = "" }
            case .reserveClaims, .releaseClaim: lines.append("a step for a ResourceClaim")
            case .bind(let pod, _), .bindVolumes(let pod, _, _), .consultExtenders(let pod, _),
                .vetPreemption(let pod, _),
                .preempt(let pod, _, _, _):
                lines += Self.lines(of: step, for: pod.key.name)
                self.writes[pod.key.name, default: []].append(step)
            }
        }
    }

    private static func lines(of step: SchedulerMachine.Step, for pod: String) -> [String] {
        switch step {
        case .bind(_, let node): return ["bind \(pod) to \(node)"]
        case .bindVolumes(_, _, let writes):
            return writes.map { write in
                switch write {
                case .claim(let claim):
                    let node = claim.metadata.annotations[VolumeAnnotation.selectedNode] ?? ""
                    return "select \(node) for claim \(claim.metadata.name)"
                case .volume(let volume):
                    return "reserve \(volume.metadata.name) for claim \(volume.spec.claimRef?.name ?? "")"
                }
            }
        case .consultExtenders(_, let nodes):
            return ["ask extenders about \(pod) on \(nodes.map(\.metadata.name).sorted().joined(separator: ", "))"]
        case .preempt(_, let candidate, let outdone, _):
            let victims = candidate.victims.map(\.key.name).joined(separator: ", ")
            return ["preempt \(victims.nonEmpty ?? "nobody") on \(candidate.node) for \(pod)"]
                + outdone.map { "  \($0.metadata.name) loses its nomination" }
        default: return ["ask extenders about preemption for \(pod)"]
        }
    }

    /// - Parameter nodes: those that extenders accept.
    private mutating func finishWrite(for name: String, isAccepted: Bool, nodes: [String]) throws {
        switch (self.writes[name]?.first, isAccepted) {
        case (.bind(let pod, let node), true): self.update(pod.pod) { $0.spec.nodeName = node }
        case (.bind(let pod, _), false):
            self.machine.bindingFailed(of: pod, message: self.pods[name] == nil ? nil : "refused", now: self.now)
        case (.bindVolumes(_, _, let writes), true):
            for case .claim(let claim) in writes { self.set(claim) }
            for case .volume(let volume) in writes { self.set(volume) }
        case (.bindVolumes(let pod, _, let writes), false):
            self.machine.volumeWritesFailed(writes, for: pod, error: "refused", now: self.now)
        case (.consultExtenders(_, let asked), true):
            let rejections = asked.map { ($0.metadata.name, Rejection("not here", isFinal: false)) }
            let verdict = ExtenderVerdict(feasible: nodes, rejections: Dictionary(uniqueKeysWithValues: rejections))
            self.machine.extendersAnswered(.success(verdict), now: self.now)
        case (.consultExtenders, false):
            self.machine.extendersAnswered(.failure(ExtenderError(description: "timed out")), now: self.now)
        case (.vetPreemption(let pod, var diagnosis), true):
            guard case .candidates(let all) = diagnosis.preemption else { throw Transcript.Failure("no candidates") }
            diagnosis.preemption = .candidates(all.filter { nodes.contains($0.node) })
            self.machine.extendersVetted(diagnosis, for: pod, now: self.now)
        case (.preempt(let pod, let candidate, let outdone, let diagnosis), true):
            for victim in candidate.victims { try self.preempt(victim.pod) }
            for other in outdone { self.update(other) { $0.status.nominatedNodeName = "" } }
            self.update(pod.pod) { $0.status.nominatedNodeName = candidate.node }
            self.machine.didPreempt(for: pod, plugins: diagnosis.plugins, now: self.now)
        case (.preempt(let pod, _, _, _), false): self.machine.preemptionFailed(for: pod, now: self.now)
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
        guard let last = (pod ?? self.pods[name])?.trimmedIfBound else { return }
        self.machine.podChanged(from: self.pods[name], to: ScheduledPod(last), isGone: pod == nil, now: self.now)
        self.pods[name] = pod
    }

    private mutating func setNode(_ name: String, to node: CoreV1.Node?) {
        self.machine.nodeChanged(from: self.nodes[name], to: node, now: self.now)
        self.nodes[name] = node
    }

    private mutating func set(_ claim: CoreV1.PersistentVolumeClaim) {
        self.machine.storageChanged(now: self.now) { $0.volumes.set(claim, ObjectKey(claim.metadata)) }
        self.claims[claim.metadata.name] = claim
    }

    private mutating func set(_ volume: CoreV1.PersistentVolume) {
        self.machine.storageChanged(now: self.now) { $0.volumes.set(volume, named: volume.metadata.name) }
        self.volumes[volume.metadata.name] = volume
    }

    private static func pod(_ name: String, cpu: String) -> CoreV1.Pod {
        let container = CoreV1.Container { $0.resources.requests["cpu"] = Resource.Quantity { $0.string = cpu } }
        return CoreV1.Pod {
            $0.metadata.name = name
            $0.spec.containers = [container]
        }
    }
}

extension CoreV1.Node {
    static func empty(_ name: String) -> CoreV1.Node {
        CoreV1.Node {
            $0.metadata.name = name
            for (resource, amount) in ["cpu": "4", "memory": "8Gi", "pods": "110"] {
                $0.status.allocatable[resource] = Resource.Quantity { $0.string = amount }
            }
        }
    }
}
