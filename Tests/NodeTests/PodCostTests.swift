import Linux
import RPC
import RPCMessages
import Runtime
import TestSupport
import Testing
import Wire

/// The programs that a pod's life takes, and the work that the runtime does in their place.
@Suite(.isolatedRoot, .serialized) struct PodCostTests {
    /// Puts scripts before crun and the CNI plugins that note each call in the file `calls`.
    private func noteCalls(_ runtime: RuntimeFixture) throws {
        for path in ["/usr/bin/crun"] + ["bridge", "host-local", "portmap"].map({ "/usr/lib/cni/" + $0 }) {
            let name = try #require(path.split(separator: "/").last)
            let script = """
                #!/bin/sh
                echo \(name) $CNI_COMMAND $7 >> \(runtime.scratch)/calls
                exec \(path) "$@"

                """
            try Files.write(Array(script.utf8), to: "\(runtime.scratch)/\(name)", mode: 0o755)
        }
    }

    private func takeCalls(_ runtime: RuntimeFixture) throws -> [String] {
        let calls = Files.line(runtime.scratch + "/calls") ?? ""
        try Files.remove(runtime.scratch + "/calls")
        return calls.split(separator: "\n").map(String.init)
    }

    /// Starts a pod with the default seccomp profile, no CPU quota, and a user whom the image does not know.
    private func start(_ name: String, in runtime: RuntimeFixture) async throws -> (sandbox: String, id: String) {
        let pod = runtime.sandboxConfig(name)
        let request = CRI.RunPodSandboxRequest {
            $0.config = pod
            $0.runtimeHandler = "noted"
        }
        let sandbox = try await runtime.client.call(CRI.RuntimeService.runPodSandbox, request).podSandboxId
        var config = runtime.containerConfig("c", "sleep 1000")
        config.linux.securityContext.seccompProfilePath = "runtime/default"
        config.linux.securityContext.runAsUser = CRI.Int64Value { $0.value = 4321 }
        config.linux.resources.cpuQuota = -1
        config.linux.resources.oomScoreAdj = 987
        config.linux.resources.memoryLimitInBytes = 64 << 20
        config.linux.resources.memorySwapLimitInBytes = 64 << 20
        let id = try await runtime.createContainer(sandbox, pod, config)
        try await runtime.startContainer(id)
        return (sandbox, id)
    }

    @Test func aPodTakesOneShimAndThreeCallsOfCrun() async throws {
        try await RuntimeFixture.run(handlers: ["noted": "crun"]) { runtime in
            try await runtime.importBusybox()
            try self.noteCalls(runtime)
            let first = try await self.start("first", in: runtime)
            #expect(try self.takeCalls(runtime) == ["bridge ADD", "host-local ADD", "crun create", "crun start"])
            let second = try await self.start("second", in: runtime)
            #expect(try self.takeCalls(runtime) == ["crun create", "crun start"])
            #expect(try HostTraces(runtime).shims == 2)

            let bundle = Files.line("\(runtime.configuration.state)/containers/\(second.id)/config.json")
            #expect(bundle?.contains("run.oci.seccomp_bpf_data") == true, "the filter is compiled only once")
            let script = "echo $HOME; busybox stat -Lc %u /proc/self/fd/0; busybox grep Seccomp: /proc/1/status"
            #expect(try await runtime.exec(second.id, script).output == "/\n0\nSeccomp:\t2\n")
            #expect(try self.takeCalls(runtime) == ["crun exec"])

            for bytes: Int64 in [128 << 20, 32 << 20] {
                let resize = CRI.UpdateContainerResourcesRequest {
                    $0.containerId = second.id
                    $0.linux.memoryLimitInBytes = bytes
                    $0.linux.cpuQuota = bytes >> 10
                    $0.linux.cpuPeriod = 100_000
                }
                _ = try await runtime.client.call(CRI.RuntimeService.updateContainerResources, resize)
                let read = "cd /sys/fs/cgroup; busybox cat memory.max memory/memory.limit_in_bytes"
                let output = try await runtime.exec(second.id, read + " cpu.max cpu/cpu.cfs_quota_us").output
                #expect(output.hasPrefix("\(bytes)\n\(bytes >> 10)"))
                #expect(try self.takeCalls(runtime) == ["crun exec"], "a resize takes no process")
            }

            for pod in [first, second] { try await runtime.removeSandbox(pod.sandbox) }
            #expect(try self.takeCalls(runtime) == ["crun delete", "crun delete"])
            #expect(try HostTraces(runtime).isClean)
        }
    }

    @Test func crunConfinesAContainerAsRuncDoes() async throws {
        try await RuntimeFixture.run(handlers: ["noted": "crun-1"]) { runtime in
            try await runtime.importBusybox()
            let wrapper = "#!/bin/sh\nexec /usr/bin/crun \"$@\"\n"
            try Files.write(Array(wrapper.utf8), to: runtime.scratch + "/crun-1", mode: 0o755)
            let id = try await self.start("pod", in: runtime).id
            let script = "cat /proc/self/oom_score_adj; grep -c '/dev/shm .*nosuid,nodev,noexec' /proc/mounts"
            #expect(try await runtime.exec(id, script).output == "987\n1\n")
            let ignored = try await runtime.exec(id, "grep SigIgn /proc/1/status").output
            #expect(ignored.hasPrefix("SigIgn:\t000000000"), "no real-time signal is ignored")
            // Only cgroup v1 shows its rules.
            let rules = try await runtime.exec(id, "cat /sys/fs/cgroup/devices/devices.list").output
            #expect(!rules.contains("c 5:1 r"))
            let written = try Files.subdirectories(of: "\(runtime.configuration.root)/containers/\(id)/upper")
            #expect(Set(written).isSuperset(of: ["dev", "proc", "sys"]))
        }
    }

    @Test func thePluginsAndTheRuntimeUndoEachOthersWork() async throws {
        try await RuntimeFixture.run(handlers: ["noted": "crun"]) { runtime in
            try await runtime.importBusybox()
            try self.noteCalls(runtime)
            let pods = [try await self.start("first", in: runtime), try await self.start("second", in: runtime)]
            let script = "ip route | busybox sed 's/src .*//'; ip -4 -o addr show eth0 | busybox cut -d/ -f2"
            let original = try await runtime.exec(pods[0].id, script).output
            #expect(original.hasPrefix("default via"))
            #expect(try await runtime.exec(pods[1].id, script).output == original)

            let network = try #require(try Files.names(in: runtime.scratch + "/ipam").first)
            func reserved() throws -> [String] {
                try Files.names(in: "\(runtime.scratch)/ipam/\(network)").filter { $0.hasPrefix("10.") }
            }
            #expect(try reserved().map { $0.suffix(2) } == [".2", ".3"])
            try await runtime.removeSandbox(pods[0].sandbox)
            let address = try #require(try reserved().first)
            #expect(address.hasSuffix(".3"))
            let configuration = """
                {"cniVersion": "1.0.0", "name": "\(network)", "type": "bridge", "ipam": {"type": "host-local",
                 "dataDir": "\(runtime.scratch)/ipam", "subnet": "\(address.dropLast())0/24"}}
                """
            let environment = [
                "CNI_COMMAND=DEL", "CNI_CONTAINERID=\(pods[1].sandbox)", "CNI_IFNAME=eth0", "CNI_PATH=/usr/lib/cni",
            ]
            let plugin = Child(path: "/usr/lib/cni/host-local", arguments: [], environment: environment)
            #expect(try plugin.run(input: Array(configuration.utf8), silenceMilliseconds: 60_000).status == 0)
            #expect(try reserved().isEmpty)
        }
    }
}
