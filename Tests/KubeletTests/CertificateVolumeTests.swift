import Core
import Identity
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

    /// The state of a certificate that was issued, and whose renewal was denied.
    private static func deniedRenewal(of volume: CoreV1.Volume, now: Instant) throws -> PodCertificate {
        var certificate = PodCertificate(
            try #require(volume.volumeSource.projected?.sources[0].podCertificate),
            now: now
        )
        for answer in ["Issued", "Denied"] {
            var request = CertificatesV1.PodCertificateRequest()
            request.status.conditions = [MetaV1.Condition { $0.type = answer }]
            certificate.nextKey = try PodKey(.ed25519)
            _ = certificate.didRead(request, jitter: .zero, now: now, wall: now)
        }
        return certificate
    }

    @Test(arguments: [(false, "expired"), (true, "denied")])
    func aMountedVolumeKeepsItsCertificateWhileItsOtherFilesChange(isDenied: Bool, state: String) async throws {
        try await Scratch.awaiting { root in
            try await TestRuntime.run(GRPCRouter(), rootDirectory: root) { tools in
                let now = tools.context.clock.now()
                let expired = try CertificateAuthority(commonName: "c", now: now - .seconds(9), validity: .seconds(1))
                let earlier = Self.operation(on: Self.pod(label: "old", certificates: [1]), tools)
                var builder = PayloadBuilder(fields: earlier.fields, references: ReferencedObjects())
                builder.certificateFiles = ["0/key": "key\n", "0/chain": expired.certificatePEM]
                let mounter = VolumeMounter(pod: earlier.pod, paths: earlier.paths, system: tools.context.system)
                let mounted = try mounter.mount(earlier.pod.spec.volumes[0], builder)

                let later = Self.operation(on: Self.pod(label: "new", certificates: [1]), tools)
                later.shared.volumes.withLock { $0["v0"] = mounted }
                if isDenied {
                    let certificate = try Self.deniedRenewal(of: later.pod.spec.volumes[0], now: now)
                    later.shared.certificates.withLock { $0["v0"] = [certificate] }
                }
                // After a denial, nothing is due but the next report of it.
                let refreshAt = try await later.mount(later.pod.spec.volumesToMount[0]).get()
                #expect(refreshAt != nil)
                let texts = try ["0/key", "0/chain", "label"].map { try AtomicDirectory.text(at: $0, in: mounted.path) }
                #expect(texts == ["key\n", expired.certificatePEM, "new"])
                let states = later.shared.certificates.withLock { $0["v0"] }?.map { $0.metricState(wall: now) }
                #expect(states == [state])
            }
        }
    }

    @Test func anotherPodWaitsForOneKeyOnlyAndAPodThatEndsGetsNoMore() async throws {
        try await TestRuntime.run(GRPCRouter()) { tools in
            let operation = Self.operation(on: Self.pod(certificates: [1, 1, 1, 1]), tools)
            await withTaskGroup { group in
                // An immediate task has joined the queue by the time that the next one is added.
                await tools.keyLock.with("ED25519") {
                    for volume in operation.pod.spec.volumes {
                        group.addImmediateTask { _ = try? await operation.certificateFiles(of: volume) }
                    }
                    group.addImmediateTask {
                        await tools.keyLock.with("ED25519") { operation.shared.needsSetUp.withLock { $0 = false } }
                    }
                }
            }
            let keys = operation.shared.certificates.withLock { $0.values.joined().compactMap(\.nextKey) }
            #expect(keys.count <= 1)
        }
    }

    @Test(arguments: [
        (256, "matched zero ClusterTrustBundles"),
        (257, "the pod has 257 clusterTrustBundle sources, and may have 256"),
    ])
    func aPodMayHave256TrustBundles(count: Int, text: String) async throws {
        try await Scratch.awaiting { root in
            try await TestRuntime.run(GRPCRouter(), rootDirectory: root) { tools in
                let sources = Array(
                    repeating: CoreV1.VolumeProjection { $0.clusterTrustBundle = .init() },
                    count: count
                )
                let pod = makePod("c").mounting(
                    "v",
                    CoreV1.VolumeSource { $0.projected = .init { $0.sources = sources } }
                )
                let result = await Self.operation(on: pod, tools).mount(pod.spec.volumesToMount[0])
                let error = #expect(throws: OperationError.self) { try result.get() }
                #expect(error?.description.hasSuffix(text) == true)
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
