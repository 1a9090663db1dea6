import KubernetesAPI
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// System call filters of a node's own.
struct SecurityProfileTests {
    private static func file(_ name: String?, type: String = "Localhost") throws -> String? {
        let container = CoreV1.Container {
            $0.securityContext = CoreV1.SecurityContext {
                $0.seccompProfile = CoreV1.SeccompProfile {
                    $0.type = .init(rawValue: type)
                    $0.localhostProfile = name
                }
            }
        }
        return try SecurityProfiles.seccompFile(of: container, in: CoreV1.PodSpec(), below: "/k/seccomp")
    }

    @Test func theyLieBelowTheKubeletsDirectory() throws {
        #expect(try Self.file("profiles/audit.json") == "/k/seccomp/profiles/audit.json")
        #expect(try Self.file(nil, type: "RuntimeDefault") == nil)
    }

    @Test(arguments: ["../../etc/shadow", "a/../../b", "/etc/shadow", "", nil])
    func nothingElseIsRead(_ name: String?) {
        #expect(throws: StartFailure.self) { try Self.file(name) }
    }

    /// Where the node says so; a pod's own word stands.
    @Test func everyContainerCanBeFiltered() {
        var pod = makePod("c")
        func profile(_ filtersAll: Bool) -> CRI.SecurityProfile {
            SecurityProfiles.container(pod.spec.containers[0], in: pod.spec, filtersAll: filtersAll).seccomp
        }
        #expect([profile(false), profile(true)].map(\.profileType) == [.unconfined, .runtimeDefault])
        pod.spec.securityContext = CoreV1.PodSecurityContext {
            $0.seccompProfile = CoreV1.SeccompProfile { $0.type = "Unconfined" }
        }
        #expect(profile(true).profileType == .unconfined)
    }

    @Test func powerMetersAndKernelMemoryAreMasked() {
        let pod = makePod("c")
        let masked = SecurityProfiles.container(pod.spec.containers[0], in: pod.spec).maskedPaths
        #expect(masked.contains("/sys/devices/virtual/powercap") && masked.contains("/proc/kcore"))
    }

    @Test func theRuntimeIsGivenTheFile() throws {
        var pod = makePod("c")
        pod.spec.securityContext = CoreV1.PodSecurityContext {
            $0.seccompProfile = CoreV1.SeccompProfile { $0.type = "Localhost" }
        }
        var builder = ContainerConfigBuilder(
            pod: pod,
            container: pod.spec.containers[0],
            request: StartRequest(name: "c", sandboxID: "s", attempt: 0, restartCount: 0, images: ["c": "i"]),
            node: SimulatedPod.node,
            environment: [],
            mounts: []
        )
        builder.seccompFile = "/k/seccomp/x.json"
        let profile = try builder.build().linux.securityContext.seccomp
        #expect(profile.profileType == .localhost)
        #expect(profile.localhostRef == "/k/seccomp/x.json")
    }
}
