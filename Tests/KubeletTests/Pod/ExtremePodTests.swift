import Core
import KubernetesAPI
import RPCMessages
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// Valid pods with extreme values must not end the kubelet, nor take all its time or memory.
struct ExtremePodTests {
    private static let configuration = Kubelet.Configuration(
        nodeName: "n",
        nodeIPs: ["10.0.0.1"],
        runtimeSocketPath: ""
    )
    private static let megabyte = String(repeating: "x", count: 1 << 20)

    private static func fields(_ pod: CoreV1.Pod) -> PodFields {
        PodFields(pod: pod, node: SimulatedPod.node, podIPs: [])
    }

    /// The runtime's description of a container, with a ConfigMap `big` of one large value at hand.
    private static func config(of container: CoreV1.Container, in pod: CoreV1.Pod = makePod("c")) throws
        -> CRI.ContainerConfig
    {
        let references = ReferencedObjects(configMaps: ["big": CoreV1.ConfigMap { $0.data = ["A": Self.megabyte] }])
        return try ContainerConfigBuilder(
            pod: pod,
            container: container,
            request: StartRequest(
                name: container.name,
                sandboxID: "s",
                attempt: 0,
                restartCount: 0,
                images: [container.name: "i"]
            ),
            node: SimulatedPod.node,
            environment: try EnvironmentBuilder(fields: Self.fields(pod), references: references).build(container),
            mounts: []
        ).build()
    }

    @Test(arguments: ExtremeObjects.seeds)
    func podsWithExtremeValuesRunAndEnd(seed: UInt64) throws {
        var extremes = ExtremeObjects(seed: seed)
        let ordinary = try #require(try ExtremeObjects.objects(in: ExtremeObjects.pod).first)
        var pods: [CoreV1.Pod] = []
        for _ in 0..<3 {
            var pod = CoreV1.Pod(underlying: extremes.distorted(ordinary))
            var node = SimulatedPod(pod, features: FeatureGates(extremes.chance(0.5) ? Set(Feature.allCases) : []))
            if extremes.chance(0.5) { node.probeOutcomes["main/Liveness"] = .failure("no") }
            node.advance(by: .seconds(20))
            node.exit("main", code: 1)
            node.advance(by: .seconds(20))

            let allocated = node.machine.pod
            for container in allocated.spec.allContainers { _ = try Self.config(of: container, in: allocated) }
            let shares = CgroupSettings.pod(allocated, Self.configuration, pageSizes: []).cpuShares
            #expect(shares.map { (2...262_144).contains($0) } == true, "seed \(seed)")
            _ = NodeFit(node: CoreV1.Node(), others: pods).rejection(of: allocated)
            pods.append(allocated)

            pod.status = CoreV1.Pod(underlying: extremes.distorted(pod.underlying)).status
            node.feed(.desired(pod.deleted(grace: extremes.chance(0.5) ? .max : 1)))
            node.advance(by: .seconds(5))
            #expect(node.machine.isFinished, "seed \(seed)")
        }
        _ = EvictionRanking(resource: "memory", usage: [:]).ranked(pods)
    }

    /// The start of each container is an input of its own, so the pod is not started: the work on one input counts.
    @Test(.aloneInProcess) func longListsCostWhatTheirLengthsDo() async throws {
        let samples = try ExtremeObjects.objects(in: "\(ExtremeObjects.listingPod)\n---\n\(ExtremeObjects.pod)")
        let growths = Growth.all(of: samples).filter(\.staysValid)
        #expect(growths.contains { $0.name == "Pod.spec.containers.env" })
        for growth in growths {
            try await growth.expectLinearCost { object in
                let pod = CoreV1.Pod(underlying: object)
                var node = SimulatedPod(unseen: pod)
                node.sandboxFailures = ["not yet"]
                node.feed(.desired(pod))
                _ = NodeFit(node: CoreV1.Node(), others: [pod]).rejection(of: pod)
                _ = CgroupSettings.pod(pod, Self.configuration, pageSizes: [])
                _ = ReferencedObjects.all(of: pod.spec)
                _ = StatusManager.merge(node.status, over: pod.status)
                _ = try Self.config(of: pod.spec.containers[0], in: pod)
            }
        }
    }

    @Test func negativeAmountsInAStatusAreNotAdopted() {
        var pod = makePod("c")
        pod.status.containerStatuses = [
            CoreV1.ContainerStatus {
                $0.name = "c"
                $0.containerID = "a://b"
                $0.resources = CoreV1.ResourceRequirements {
                    $0.requests["cpu"] = Resource.Quantity(Quantity(-Int64.max))
                }
            }
        ]
        #expect(PodResize.asStarted(pod).spec == pod.spec)
    }

    // MARK: Expansion

    private static func variable(_ name: String, _ value: String) -> CoreV1.EnvVar {
        CoreV1.EnvVar {
            $0.name = name
            $0.value = value
        }
    }

    private static func source(prefix: String = "") -> CoreV1.EnvFromSource {
        CoreV1.EnvFromSource {
            $0.prefix = prefix
            $0.configMapRef = CoreV1.ConfigMapEnvSource { $0.localObjectReference.name = "big" }
        }
    }

    @Test(arguments: ["env", "repeated", "envFrom", "command", "args"])
    func whatNoProcessCanBeGivenIsRefused(place: String) throws {
        var container = CoreV1.Container { $0.envFrom = [Self.source()] }
        #expect(try Self.config(of: container).envs.map(\.value) == [Array(Self.megabyte.utf8)])
        let seven = Array(repeating: "$(A)", count: 7)
        switch place {
        case "env": container.env = [Self.variable("B", seven.joined())]
        case "repeated": container.env = seven.map { Self.variable("A", $0) }
        case "envFrom": container.envFrom = seven.indices.map { Self.source(prefix: "P\($0)") }
        case "command": container.command = seven
        default:
            container.command = Array(seven[..<4])
            container.args = Array(seven[4...])
        }
        let failure = #expect(throws: StartFailure.self) { try Self.config(of: container) }
        #expect(failure?.stage == .config && failure?.message.contains("exceeds the limit of 6291456 bytes") == true)
    }

    @Test(.timeLimit(.minutes(1))) func referencesThatAreNeverClosedTakeLinearTime() throws {
        let text = String(repeating: "$(", count: 50_000)
        #expect(try Self.config(of: CoreV1.Container { $0.args = [text] }).args == [text])
    }

    // MARK: Volumes

    @Test func itemsThatRepeatAValueAreLimited() {
        let references = ReferencedObjects(configMaps: ["big": CoreV1.ConfigMap { $0.data = ["A": Self.megabyte] }])
        let builder = PayloadBuilder(fields: Self.fields(makePod("c")), references: references)
        var map = CoreV1.ConfigMapVolumeSource { $0.localObjectReference.name = "big" }
        map.items = (0..<128).map { index in
            CoreV1.KeyToPath {
                $0.key = "A"
                $0.path = "\(index)"
            }
        }
        #expect(throws: OperationError.self) {
            try builder.payload(of: CoreV1.VolumeSource { $0.configMap = map }) != nil
        }
    }

    @Test func aDownwardFieldIsKeptOnceHoweverManyFilesShowIt() {
        var pod = makePod("c")
        let items = (0..<3).map { index in
            CoreV1.DownwardAPIVolumeFile {
                $0.path = "\(index)"
                $0.fieldRef = CoreV1.ObjectFieldSelector { $0.fieldPath = "metadata.name" }
            }
        }
        pod.spec.volumes = [
            CoreV1.Volume { $0.volumeSource.downwardAPI = CoreV1.DownwardAPIVolumeSource { $0.items = items } }
        ]
        #expect(Self.fields(pod).volumeTexts == ["p"])
    }
}
