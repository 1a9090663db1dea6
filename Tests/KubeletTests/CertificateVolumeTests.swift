import Core
import KubernetesAPI
import Linux
import RPC
import Synchronization
import Testing
import Wire

@testable import Kubelet

/// Projected volumes with certificates, on a node that gets none.
struct CertificateVolumeTests {
    /// A pod whose volumes each have some certificates, and its label in the file `label`.
    private static func pod(label: String = "", certificates counts: [Int]) -> CoreV1.Pod {
        var pod = makePod("c")
        pod.metadata.labels["l"] = label
        var file = CoreV1.DownwardAPIVolumeFile { $0.path = "label" }
        file.fieldRef = CoreV1.ObjectFieldSelector { $0.fieldPath = "metadata.labels['l']" }
        for (index, count) in counts.enumerated() {
            var sources = (0..<count).map { number in
                var certificate = CoreV1.PodCertificateProjection { $0.keyType = "ED25519" }
                certificate.keyPath = "\(number)/key"
                certificate.certificateChainPath = "\(number)/chain"
                return CoreV1.VolumeProjection { $0.podCertificate = certificate }
            }
            sources.append(CoreV1.VolumeProjection { $0.downwardAPI = .init { $0.items = [file] } })
            pod = pod.mounting("v\(index)", CoreV1.VolumeSource { $0.projected = .init { $0.sources = sources } })
        }
        return pod
    }

    private static func operation(on pod: CoreV1.Pod, _ tools: PodTools) -> PodOperation {
        let machine = PodMachine(pod: pod, node: SimulatedPod.node, now: Instant(nanosecondsSinceEpoch: 0))
        return PodOperation(tools: tools, shared: .init(), snapshot: PodSnapshot(machine))
    }

    @Test func aMountedVolumeKeepsItsCertificateWhileItsOtherFilesChange() async throws {
        try await Scratch.awaiting { root in
            try await TestRuntime.run(GRPCRouter(), rootDirectory: root) { tools in
                let earlier = Self.operation(on: Self.pod(label: "old", certificates: [1]), tools)
                var builder = PayloadBuilder(fields: earlier.fields, references: ReferencedObjects())
                builder.certificateFiles = ["0/key": "key", "0/chain": "chain"]
                let mounter = VolumeMounter(pod: earlier.pod, paths: earlier.paths, system: tools.context.system)
                let mounted = try mounter.mount(earlier.pod.spec.volumes[0], builder)

                let later = Self.operation(on: Self.pod(label: "new", certificates: [1]), tools)
                later.shared.volumes.withLock { $0["v0"] = mounted }
                let refreshAt = try await later.mount(later.pod.spec.volumesToMount[0]).get()
                #expect(refreshAt != nil)
                let texts = ["0/key", "0/chain", "label"].map { Files.line("\(mounted.path)/\($0)") }
                #expect(texts == ["key", "chain", "new"])
            }
        }
    }

    @Test(arguments: [
        (31, "credential bundle is not issued yet: no API server to ask for pod certificates"),
        (32, "the pod has 33 podCertificate sources, and may have 32"),
    ])
    func aFirstMountNeedsItsCertificateAndAPodMayHave32(others: Int, text: String) async throws {
        try await Scratch.awaiting { root in
            try await TestRuntime.run(GRPCRouter(), rootDirectory: root) { tools in
                let operation = Self.operation(on: Self.pod(certificates: [1, others]), tools)
                let result = await operation.mount(operation.pod.spec.volumesToMount[0])
                let error = #expect(throws: OperationError.self) { try result.get() }
                #expect(error?.description.hasSuffix(text) == true)
            }
        }
    }
}
