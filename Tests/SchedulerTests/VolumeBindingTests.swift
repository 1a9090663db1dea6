import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Scheduler

/// Where pods with persistent volumes can go.
struct VolumeBindingTests {
    private static let key = ObjectKey(namespace: "default", name: "data")

    private static let pod = ScheduledPod(
        CoreV1.Pod {
            $0.metadata.namespace = "default"
            $0.metadata.name = "p"
            $0.spec.containers = [CoreV1.Container()]
            $0.spec.volumes = [
                CoreV1.Volume {
                    $0.volumeSource.persistentVolumeClaim = CoreV1.PersistentVolumeClaimVolumeSource {
                        $0.claimName = "data"
                    }
                }
            ]
        }
    )

    private static func cluster() -> ClusterState {
        let cluster = ClusterState()
        for name in ["n1", "n2", "n3"] {
            cluster.set(
                CoreV1.Node {
                    $0.metadata.name = name
                    $0.metadata.labels = ["kubernetes.io/hostname": name]
                    $0.status.allocatable["pods"] = Resource.Quantity { $0.string = "110" }
                }
            )
        }
        return cluster
    }

    /// A volume that is on one node only.
    private static func volume(_ name: String, on node: String) -> CoreV1.PersistentVolume {
        CoreV1.PersistentVolume {
            $0.metadata.name = name
            $0.status.phase = "Available"
            $0.spec.storageClassName = "local"
            $0.spec.nodeAffinity = CoreV1.VolumeNodeAffinity {
                $0.required = CoreV1.NodeSelector {
                    $0.nodeSelectorTerms = [
                        CoreV1.NodeSelectorTerm {
                            $0.matchExpressions = [
                                CoreV1.NodeSelectorRequirement {
                                    $0.key = "kubernetes.io/hostname"
                                    $0.operator = "In"
                                    $0.values = [node]
                                }
                            ]
                        }
                    ]
                }
            }
        }
    }

    private static func storageClass(provisioner: String) -> StorageV1.StorageClass {
        StorageV1.StorageClass {
            $0.provisioner = provisioner
            $0.volumeBindingMode = "WaitForFirstConsumer"
        }
    }

    private static let claim = CoreV1.PersistentVolumeClaim {
        $0.metadata.namespace = "default"
        $0.metadata.name = "data"
        $0.spec.storageClassName = "local"
    }

    private func decide(_ cluster: ClusterState) -> Decision { Decision(about: Self.pod.pod, in: cluster) }

    @Test func podFollowsItsVolume() {
        let cluster = Self.cluster()
        var claim = Self.claim
        claim.status.phase = "Bound"
        claim.spec.volumeName = "v"
        cluster.volumes.set(claim, Self.key)
        cluster.volumes.set(Self.volume("v", on: "n2"), named: "v")
        #expect(self.decide(cluster) == .node("n2"))
        cluster.removeNode("n2")
        let conflict = "2 node(s) didn't match PersistentVolume's node affinity."
        let preemption = "0/2 nodes are available: 2 Preemption is not helpful for scheduling."
        #expect(
            self.decide(cluster)
                == .unschedulable(
                    message: "0/2 nodes are available: \(conflict) preemption: \(preemption)",
                    plugins: [.volumeBinding]
                )
        )
    }

    @Test func claimThatWaitsSendsItsPodToWhereAVolumeIs() {
        let cluster = Self.cluster()
        cluster.volumes.set(Self.claim, Self.key)
        cluster.volumes.classes["local"] = Self.storageClass(provisioner: "kubernetes.io/no-provisioner")
        guard case .unschedulable(let message, _) = self.decide(cluster) else {
            Issue.record("there is no volume yet")
            return
        }
        #expect(message.contains("3 node(s) didn't find available persistent volumes to bind"))
        cluster.volumes.set(Self.volume("v", on: "n3"), named: "v")
        #expect(self.decide(cluster) == .node("n3"))
    }

    @Test func aDriverCanKeepPodsFromNodesThatLackIt() {
        let cluster = Self.cluster()
        cluster.volumes.classes["local"] = Self.storageClass(provisioner: "csi.example")
        cluster.volumes.set(Self.claim, Self.key)
        #expect(self.decide(cluster).message.isEmpty)
        cluster.volumes.drivers["csi.example"] = .init { $0.spec.preventPodSchedulingIfMissing = true }
        #expect(self.decide(cluster).message.contains(": 3 csi.example CSI driver is not installed on the node."))
        cluster.setVolumeLimits(.init { $0.spec.drivers = [.init { $0.name = "csi.example" }] }, named: "n2")
        #expect(self.decide(cluster) == .node("n2"))
    }

    @Test(arguments: [false, true]) func nodesAreScoredByTheirStorage(isProvisioned: Bool) throws {
        let cluster = Self.cluster()
        var claim = Self.claim
        claim.spec.resources.requests["storage"] = Resource.Quantity(Quantity(10))
        cluster.volumes.set(claim, Self.key)
        cluster.volumes.classes["local"] = Self.storageClass(provisioner: "csi.example")
        cluster.volumes.classes["local"]?.metadata.name = "local"
        cluster.volumes.drivers["csi.example"] = .init { $0.spec.storageCapacity = isProvisioned }
        for (node, bytes) in [("n1", 20), ("n2", 100), ("n3", 10)] as [(String, Int64)] {
            var volume = Self.volume(node, on: node)
            volume.spec.capacity["storage"] = Resource.Quantity(Quantity(bytes))
            if !isProvisioned { cluster.volumes.set(volume, named: node) }
            cluster.volumes.capacities[ObjectKey(name: node)] = .init {
                $0.storageClassName = "local"
                $0.capacity = volume.spec.capacity["storage"]
                $0.nodeTopology = MetaV1.LabelSelector { $0.matchLabels = ["kubernetes.io/hostname": node] }
            }
        }
        let nodes = ["n1", "n2", "n3"].compactMap { cluster.node($0)?.slot }
        #expect(StorageCapacityScore.scores(of: nodes, cluster.cycle(for: Self.pod.pod).input) == [50, 90, 0])
        #expect(self.decide(cluster) == .node("n2"))
        let shape = "[{utilization: 0, score: 0}, {utilization: 100, score: 10}]"
        let plugin = "{name: VolumeBinding, args: {shape: \(shape)}}"
        let settings = try SchedulerSettings(fields: "profiles: [{pluginConfig: [\(plugin)]}]")
        let packing = try #require(settings.profiles[SchedulingProfile.defaultName])
        #expect(Decision(about: Self.pod.pod, in: cluster, profile: packing) == .node("n3"))
    }

    @Test func provisionerMakesVolumesAnywhereButStaysWithTheNodeChosen() {
        let cluster = Self.cluster()
        cluster.volumes.classes["local"] = Self.storageClass(provisioner: "csi.example.com")
        cluster.volumes.set(Self.claim, Self.key)
        guard case .node(let chosen) = self.decide(cluster) else {
            Issue.record("any node will do")
            return
        }
        for name in ["n1", "n2", "n3"] where name != chosen {
            _ = ClaimPlan(claim: Self.claim, volume: nil).assume(on: name, in: &cluster.volumes)
            #expect(self.decide(cluster) == .node(name))
        }
    }
}
