import Linux
import RPCMessages
import Testing
import Wire

@testable import Runtime

/// Parameters are written as the host's root: whatever is not the pod's own must never get there.
@Suite struct PodParametersTests {
    private func names(_ names: [String], _ change: (inout CRI.NamespaceOption) -> Void = { _ in }) throws -> [String] {
        let config = CRI.PodSandboxConfig {
            $0.linux.sysctls = Dictionary(uniqueKeysWithValues: names.map { ($0, "1") })
            change(&$0.linux.securityContext.namespaceOptions)
        }
        return try PodParameters.make(config).map(\.path)
    }

    @Test func thePodsOwnAreSet() throws {
        let found = try self.names([
            "net.ipv4.ip_forward", "kernel.shm_rmid_forced", "fs.mqueue.msg_max", "kernel.domainname",
            "net/ipv4/conf/eth0.100/rp_filter", "net.ipv4.conf.eth1/100.rp_filter",
        ])
        #expect(
            Set(found) == [
                "/proc/sys/net/ipv4/ip_unprivileged_port_start", "/proc/sys/net/ipv4/ping_group_range",
                "/proc/sys/net/ipv4/ip_forward", "/proc/sys/kernel/shm_rmid_forced", "/proc/sys/fs/mqueue/msg_max",
                "/proc/sys/kernel/domainname", "/proc/sys/net/ipv4/conf/eth0.100/rp_filter",
                "/proc/sys/net/ipv4/conf/eth1.100/rp_filter",
            ]
        )
    }

    @Test(arguments: [
        "kernel.core_pattern", "kernel.hostname", "kernel.modprobe", "vm.drop_caches", "fs.file-max", "kernel", "",
        "kernel/core_pattern", "kernel.sem.x",
        // These would lead out of the directory of their beginning.
        "net.//.kernel.core_pattern", "net/../kernel/core_pattern", "net...kernel", "fs.mqueue.//.//.kernel.panic",
    ])
    func theHostsAreRefused(_ name: String) {
        let error = #expect(throws: RuntimeError.self) { try self.names([name]) }
        #expect(error?.code == .invalidArgument)
    }

    @Test func whatThePodSharesWithTheHostIsTheHosts() {
        #expect(throws: RuntimeError.self) { try self.names(["net.ipv4.ip_forward"]) { $0.network = .node } }
        #expect(throws: RuntimeError.self) { try self.names(["kernel.domainname"]) { $0.network = .node } }
        #expect(throws: RuntimeError.self) { try self.names(["kernel.sem"]) { $0.ipc = .node } }
        #expect(throws: RuntimeError.self) { try self.names(["fs.mqueue.msg_max"]) { $0.ipc = .node } }
        #expect(throws: Never.self) { try self.names(["kernel.sem"]) { $0.network = .node } }
    }
}
