import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// Kernel parameters of pods.
struct SysctlTests {
    private static func pod(_ name: String, _ change: (inout CoreV1.Pod) -> Void = { _ in }) -> CoreV1.Pod {
        var pod = makePod("c")
        pod.spec.securityContext = CoreV1.PodSecurityContext {
            $0.sysctls = [
                CoreV1.Sysctl {
                    $0.name = name
                    $0.value = "1"
                }
            ]
        }
        change(&pod)
        return pod
    }

    @Test(arguments: [
        "kernel.shm_rmid_forced", "net.ipv4.tcp_rmem", "net/ipv4/tcp_syncookies", "net.ipv4.tcp_notsent_lowat",
        "net.ipv4.tcp_slow_start_after_idle",
    ])
    func harmlessOnesAreAllowed(_ name: String) {
        #expect(SysctlAllowList().rejection(of: Self.pod(name)) == nil)
    }

    @Test(arguments: [
        ("kernel.core_pattern", "kernel.core_pattern"), ("kernel/core_pattern", "kernel.core_pattern"),
        ("net.core.somaxconn", "net.core.somaxconn"), ("vm.swappiness", "vm.swappiness"), ("", ""),
    ]) func othersAreNot(_ name: String, _ shown: String) {
        let rejection = SysctlAllowList().rejection(of: Self.pod(name))
        #expect(rejection?.reason == "SysctlForbidden")
        #expect(rejection?.message == "Pod was rejected: forbidden sysctl: \"\(shown)\" not allowlisted")
    }

    @Test func theHostsOwnAreNobodys() {
        let onHost = Self.pod("net.ipv4.tcp_syncookies") { $0.spec.hostNetwork = true }
        let text = "Pod was rejected: forbidden sysctl: \"net.ipv4.tcp_syncookies\" not allowed with host Net enabled"
        #expect(SysctlAllowList().rejection(of: onHost)?.message == text)
        let sharing = Self.pod("kernel.shm_rmid_forced") { $0.spec.hostIPC = true }
        #expect(
            SysctlAllowList().rejection(of: sharing)?.message.hasSuffix("not allowed with host IPC enabled") == true
        )
    }

    @Test func theOwnerAllowsMore() throws {
        let list = try SysctlAllowList(unsafe: ["kernel.msg*", "net.core.somaxconn"])
        #expect(list.rejection(of: Self.pod("kernel.msgmax")) == nil)
        #expect(list.rejection(of: Self.pod("net.core.somaxconn")) == nil)
        #expect(list.rejection(of: Self.pod("net.core.rmem_max")) != nil)
        #expect(throws: OperationError("the sysctls \"kernel.core_pattern\" are not known to be namespaced")) {
            try SysctlAllowList(unsafe: ["kernel.core_pattern"])
        }
        #expect(throws: OperationError.self) { try SysctlAllowList(unsafe: ["*"]) }
    }

    @Test func namesAreGivenToTheRuntimeInOneWay() {
        let builder = SandboxConfigBuilder(
            pod: Self.pod("net/ipv4/conf/eth0.1/rp_filter"),
            configuration: Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: ""),
            hostResolver: ResolverConfiguration(parsing: "")
        )
        #expect(builder.build(attempt: 0).linux.sysctls == ["net.ipv4.conf.eth0/1.rp_filter": "1"])
    }
}
