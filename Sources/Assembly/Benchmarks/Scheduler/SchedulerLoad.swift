internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// A row of `martlet-bench scheduler`: a kind of pods, after the workloads of Kubernetes' scheduler_perf.
enum SchedulerLoad: String, CaseIterable, Sendable {
    case basic
    case nodeAffinity = "node-affinity"
    case spreading
    case podAffinity = "pod-affinity"
    case antiAffinity = "anti-affinity"
    case preemption
    case daemonSet = "daemon-set"
    case volumes

    /// The number of pods to schedule: as many as were asked for, if the nodes hold them.
    func podCount(asked: Int, nodes: Int) -> Int {
        switch self {
        case .basic, .spreading, .volumes: min(asked, nodes * 30)
        case .nodeAffinity, .podAffinity: min(asked, nodes * 3)
        case .antiAffinity, .daemonSet, .preemption: min(asked, nodes)
        }
    }

    /// Creates the objects that must exist before the measured pods.
    func prepare(_ cluster: HollowCluster, podCount: Int) async throws {
        switch self {
        case .preemption:
            // Each measured pod must preempt three of a node's four pods.
            try await cluster.forEach(cluster.nodeCount * 4) { number in
                let spec = HollowCluster.podSpec(cpu: "900m", ["nodeName": .string(HollowCluster.nodeName(number / 4))])
                try await cluster.create(
                    CoreV1.Pod.self,
                    ["metadata": HollowCluster.metadata("low-\(number)"), "spec": spec]
                )
            }
        case .volumes: try await cluster.forEach(podCount) { try await Self.makeBoundClaim($0, in: cluster) }
        default: break
        }
    }

    func pod(_ number: Int) -> JSONValue {
        let metadata = HollowCluster.metadata(
            "\(self.rawValue)-\(number)",
            ["labels": ["load": .string(self.rawValue)]]
        )
        return ["metadata": metadata, "spec": self.spec(number)]
    }

    private func spec(_ number: Int) -> JSONValue {
        let selector: JSONValue = ["matchLabels": ["load": .string(self.rawValue)]]
        let zone = JSONValue.string(HollowCluster.zoneKey)
        func requiring(_ kind: String, _ terms: JSONValue) -> JSONValue {
            let required: JSONValue = ["requiredDuringSchedulingIgnoredDuringExecution": terms]
            return HollowCluster.podSpec(["affinity": .object(JSONObject([(kind, required)]))])
        }
        switch self {
        case .basic: return HollowCluster.podSpec()
        case .nodeAffinity: return requiring("nodeAffinity", Self.nodes(inZones: [1, 2]))
        case .spreading:
            let constraint: JSONValue = [
                "maxSkew": 1, "topologyKey": zone, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector,
            ]
            return HollowCluster.podSpec(["topologySpreadConstraints": [constraint]])
        case .podAffinity: return requiring("podAffinity", [["topologyKey": zone, "labelSelector": selector]])
        case .antiAffinity:
            let host = JSONValue.string(HollowCluster.hostKey)
            return requiring("podAntiAffinity", [["topologyKey": host, "labelSelector": selector]])
        case .preemption:
            return HollowCluster.podSpec(cpu: "3", ["priorityClassName": .string(HollowCluster.priorityClass)])
        case .daemonSet:
            let name: JSONValue = [
                "key": "metadata.name", "operator": "In", "values": [.string(HollowCluster.nodeName(number))],
            ]
            return requiring("nodeAffinity", ["nodeSelectorTerms": [["matchFields": [name]]]])
        case .volumes:
            let claim: JSONValue = ["claimName": .string("bench-\(number)")]
            return HollowCluster.podSpec(["volumes": [["name": "data", "persistentVolumeClaim": claim]]])
        }
    }

    private static func nodes(inZones zones: [Int]) -> JSONValue {
        let values = JSONValue.array(zones.map { .string("zone-\($0)") })
        let expression: JSONValue = ["key": .string(HollowCluster.zoneKey), "operator": "In", "values": values]
        return ["nodeSelectorTerms": [["matchExpressions": [expression]]]]
    }

    /// Creates a PVC that is bound to a volume in one zone.
    private static func makeBoundClaim(_ number: Int, in cluster: HollowCluster) async throws {
        let name = JSONValue.string("bench-\(number)")
        let volume: JSONValue = [
            "accessModes": ["ReadWriteOnce"], "capacity": ["storage": "1Gi"],
            "claimRef": HollowCluster.metadata("bench-\(number)"),
            "csi": ["driver": "bench.example", "volumeHandle": name],
            "nodeAffinity": ["required": Self.nodes(inZones: [number % 10])],
        ]
        try await cluster.create(CoreV1.PersistentVolume.self, ["metadata": ["name": name], "spec": volume])
        let annotations = JSONObject([(VolumeAnnotation.bindCompleted, JSONValue.string("yes"))])
        let metadata = HollowCluster.metadata("bench-\(number)", ["annotations": .object(annotations)])
        let claim: JSONValue = [
            "accessModes": ["ReadWriteOnce"], "resources": ["requests": ["storage": "1Gi"]], "volumeName": name,
        ]
        try await cluster.create(CoreV1.PersistentVolumeClaim.self, ["metadata": metadata, "spec": claim])
    }
}
