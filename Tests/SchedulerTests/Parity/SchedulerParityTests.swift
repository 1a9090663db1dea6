import Core
import Documents
import Foundation
import KubernetesAPI
import KubernetesClient
import TestPaths
import Testing
import Wire

@testable import Scheduler

/// Holds filters, scores, messages and allocations against those that `record.py` got from kube-scheduler 1.37.3.
struct SchedulerParityTests {
    @Test func decisionsAreKubeSchedulers() throws {
        let recorded = Repository.path("Tests/SchedulerTests/Parity/answers.jsonl")
        let path = ProcessInfo.processInfo.environment["SCHEDULER_ANSWERS"] ?? recorded
        let lines = try Data(contentsOf: URL(filePath: path)).split(separator: UInt8(ascii: "\n")).map(Array.init)
        let settings = try SchedulerSettings(yaml: lines[0]) { _ in "" }
        var cluster = ClusterState()
        var compared = 0
        for (number, line) in lines.enumerated().dropFirst() {
            let json = try JSONParser.parse(line)
            guard let probe = json["pod"] else {
                cluster = ClusterState()
                for object in json["cluster"]?.array ?? [] { try Self.add(object, to: cluster) }
                continue
            }
            let pod = try CoreV1.Pod(json: probe.encoded)
            let profile = try #require(settings.profiles[pod.spec.schedulerName.nonEmpty ?? "default-scheduler"])
            compared += 1
            if let claim = json["claim"] { try Self.add(claim, to: cluster) }
            guard let scores = json["scores"]?.object else {
                let message = Decision(about: pod, in: cluster, profile: profile).message
                #expect(message == json["message"]?.string, "line \(number + 1)")
                continue
            }
            let cycle = cluster.cycle(for: pod, profile: profile)
            let nodes = cycle.search()
            let ours = zip(nodes.map { cluster.nodes[$0].name }, cycle.scores(of: nodes))
            let theirs = scores.members.map { ($0.key, Int($0.value.integer ?? 0)) }
            #expect(Self.leads(Array(ours)) == Self.leads(theirs), "line \(number + 1)")
            try Self.compareAllocations(json, with: cycle, "line \(number + 1)")
        }
        #expect(compared > 200)
    }

    /// Compares the claims on the node that kube-scheduler chose. They keep their devices for the next pods.
    private static func compareAllocations(_ json: JSONValue, with cycle: SchedulingCycle, _ line: Comment) throws {
        let cluster = cycle.input.cluster
        guard let node = json["node"]?.string.flatMap(cluster.node) else { return }
        var random = SeededGenerator(seed: 1)
        let filter = cycle.rejection(of: node) == nil ? cycle.input.claimFilter : nil
        let ours = filter?.reservations(on: node, random: &random) ?? []
        let theirs = try (json["allocations"]?.array ?? []).map { try ResourceV1.AllocationResult(json: $0.encoded) }
        #expect(ours.map(\.allocation).map(Self.text) == theirs.map(Self.text), line)
        let mappings = ours.flatMap { $0.mappings ?? [] }.map { "\($0.containerName)=\($0.requestName)" }
        #expect(mappings == json["mappings"]?.array?.compactMap(\.string) ?? [], line)
        for (place, allocation) in theirs.enumerated() {
            let claim = ResourceV1.ResourceClaim { $0.status.allocation = allocation }
            cluster.devices.set(claim, ObjectKey(name: "\(cycle.input.pod.key.name)-\(place)"))
        }
    }

    /// An allocation without its random parts.
    private static func text(of allocation: ResourceV1.AllocationResult) -> String {
        var plain = allocation
        for (place, result) in allocation.devices.results.enumerated() where result.shareID != nil {
            plain.devices.results[place].shareID = "random"
        }
        return plain.underlying.jsonValue.text
    }

    /// Scores above the least: a plugin to which all nodes are the same is left out here.
    private static func leads(_ scores: [(node: String, score: Int)]) -> [String] {
        let least = scores.map(\.score).min() ?? 0
        return scores.map { "\($0.node) +\($0.score - least)" }.sorted()
    }

    private static func add(_ json: JSONValue, to cluster: ClusterState) throws {
        let key = ObjectKey(try MetaV1.ObjectMeta(json: json["metadata"]?.encoded ?? []))
        let bytes = json.encoded
        switch json["kind"]?.string {
        case "Node": cluster.set(try CoreV1.Node(json: bytes))
        case "Pod":
            let pod = try CoreV1.Pod(json: bytes)
            cluster.place(ScheduledPod(pod.trimmedIfBound), on: pod.spec.nodeName, isAssumed: false)
        case "Service":
            cluster.selectors.serviceChanged(key, from: [:], to: try CoreV1.Service(json: bytes).spec.selector)
        case "PersistentVolumeClaim": cluster.volumes.set(try CoreV1.PersistentVolumeClaim(json: bytes), key)
        case "PersistentVolume": cluster.volumes.set(try CoreV1.PersistentVolume(json: bytes), named: key.name)
        case "StorageClass": cluster.volumes.classes[key.name] = try .init(json: bytes)
        case "CSIDriver": cluster.volumes.drivers[key.name] = try .init(json: bytes)
        case "CSIStorageCapacity": cluster.volumes.capacities[key] = try .init(json: bytes)
        case "DeviceClass": cluster.devices.classes[key.name] = try .init(json: bytes)
        case "ResourceSlice": cluster.devices.inventory.replace(nil, by: try .init(json: bytes))
        case "ResourceClaim": cluster.devices.set(try .init(json: bytes), key)
        default: cluster.setVolumeLimits(try .init(json: bytes), named: key.name)
        }
    }
}
