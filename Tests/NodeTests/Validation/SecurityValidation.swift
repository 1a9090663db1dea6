import Linux
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

/// The area "security context" of the public CRI validation suite: namespaces, users, capabilities, seccomp, paths.
@Suite(.isolatedRoot, .serialized) struct SecurityValidation {
    private typealias Security = CRI.LinuxContainerSecurityContext

    @Test(arguments: RuntimeUnderTest.present)
    func namespacesAreTheHostsWhereAsked(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let script = "for n in net ipc pid; do /bin/busybox readlink /proc/self/ns/$n; done"
            let host = ["net", "ipc", "pid"].map { Files.linkTarget("/proc/self/ns/\($0)") ?? "" }
            let options = CRI.NamespaceOption {
                $0.network = .node
                $0.ipc = .node
                $0.pid = .node
            }
            let shared = try await runtime.output(
                "shared",
                script,
                { $0.linux.securityContext.namespaceOptions = options },
                sandbox: {
                    $0.hostname = ""
                    $0.linux.securityContext.namespaceOptions = options
                }
            )
            #expect(shared.lines == host)
            let own = try await runtime.output("own", script)
            #expect(own.lines.count == 3 && zip(own.lines, host).allSatisfy { $0 != $1 })
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func usersAndGroupsAreAsAsked(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            func ids(_ name: String, _ change: (inout Security) -> Void) async throws -> [String] {
                try await runtime.output(name, "id -u; id -g; id -G") { change(&$0.linux.securityContext) }.lines
            }
            let number = try await ids("number") {
                $0.runAsUser = CRI.Int64Value { $0.value = 1234 }
                $0.runAsGroup = CRI.Int64Value { $0.value = 5678 }
            }
            #expect(number == ["1234", "5678", "5678"])
            let named = try await ids("named") {
                $0.runAsUsername = "web"
                $0.supplementalGroups = [77]
            }
            #expect(named.prefix(2) == ["1000", "1001"])
            #expect(Set((named.last ?? "").split(separator: " ")).isSuperset(of: ["1001", "77"]))
            await #expect(throws: GRPCStatus.self) {
                _ = try await ids("group") { $0.runAsGroup = CRI.Int64Value { $0.value = 5678 } }
            }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func privilegesAreAsAsked(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let link = "ip link set lo down"
            let owner = "touch /tmp/f && /bin/busybox chown 1 /tmp/f"
            let read = "cat /proc/uptime | grep ."
            let cases: [(name: String, script: String, isAllowed: Bool, change: (inout Security) -> Void)] = [
                ("plain", link, false, { _ in }),
                ("added", link, true, { $0.capabilities.addCapabilities = ["NET_ADMIN"] }),
                ("all", link, true, { $0.capabilities.addCapabilities = ["ALL"] }),
                ("privileged", "mount -t tmpfs t /tmp", true, { $0.privileged = true }),
                ("owner", owner, true, { _ in }),
                ("dropped", owner, false, { $0.capabilities.dropCapabilities = ["CHOWN"] }),
                ("sealed", "touch /x", false, { $0.readonlyRootfs = true }),
                ("masked", read, false, { $0.maskedPaths = ["/proc/uptime"] }),
                ("unmasked", read, true, { _ in }),
            ]
            for entry in cases {
                let test = "\(entry.script) >/dev/null 2>&1 && echo yes || echo no"
                let seen = try await runtime.output(
                    entry.name,
                    test,
                    { entry.change(&$0.linux.securityContext) },
                    sandbox: { $0.linux.securityContext.privileged = true }
                )
                #expect(seen.lines == [entry.isAllowed ? "yes" : "no"], "\(entry.name)")
            }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func systemCallsAreFiltered(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let path = runtime.scratch + "/profile.json"
            let profile =
                #"{"defaultAction":"SCMP_ACT_ALLOW","syscalls":[{"names":["fchmodat","fchmodat2","chmod"],"#
                + #""action":"SCMP_ACT_ERRNO"}]}"#
            try Files.write(Array(profile.utf8), to: path)
            let script =
                "grep -E '^(Seccomp|NoNewPrivs):' /proc/self/status | /bin/busybox tr -d '\\t'"
                + "; /bin/busybox chmod 700 /tmp 2>/dev/null && echo may"
            func lines(_ name: String, _ change: (inout Security) -> Void) async throws -> [String] {
                try await runtime.output(name, script) { change(&$0.linux.securityContext) }.lines
            }
            let free = try await lines("free") { $0.seccomp = CRI.SecurityProfile { $0.profileType = .unconfined } }
            #expect(free == ["NoNewPrivs:0", "Seccomp:0", "may"])
            let usual = try await lines("usual") {
                $0.seccomp = CRI.SecurityProfile { $0.profileType = .runtimeDefault }
                $0.noNewPrivs = true
            }
            #expect(usual == ["NoNewPrivs:1", "Seccomp:2", "may"])
            let own = try await lines("own") {
                $0.seccomp = CRI.SecurityProfile {
                    $0.profileType = .localhost
                    $0.localhostRef = path
                }
            }
            #expect(own == ["NoNewPrivs:0", "Seccomp:2"])
        }
    }
}
