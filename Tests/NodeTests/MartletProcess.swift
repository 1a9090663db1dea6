import Linux
import RPC
import Runtime
import TestPaths
import TestSupport
import Wire

/// One of the program's components as a process of its own, on a fixture's directories.
struct MartletProcess {
    let pid: Int32

    private static let program = Repository.program("martlet")

    static var isPossible: Bool { Files.exists(self.program) }

    private init(_ arguments: [String]) throws {
        self.pid = try Child(
            path: Self.program,
            arguments: arguments,
            environment: ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]
        ).start()
    }

    /// `martlet runtime`. Returns when it serves.
    static func runtime(_ runtime: RuntimeFixture) async throws -> MartletProcess {
        let configuration = runtime.configuration
        let process = try Self([
            "runtime", "--address", configuration.address, "--root", configuration.root, "--state",
            configuration.state, "--cni-conf-dir", configuration.cniConfDir,
        ])
        try await runtime.waitUntilServed()
        return process
    }

    /// `martlet kubelet` without an API server: it runs static pods.
    /// - Parameter manifests: the directory of their manifests.
    static func kubelet(_ runtime: RuntimeFixture, manifests: String) throws -> MartletProcess {
        try Self([
            "kubelet", "--container-runtime-endpoint", "unix://" + runtime.address,
            "--root-dir", runtime.scratch + "/kubelet", "--pod-logs-dir", runtime.scratch + "/logs",
            "--pod-manifest-path", manifests, "--cgroup-root", runtime.cgroupParent, "--hostname-override", "node-1",
            "--node-ip", "127.0.0.1", "--address", "127.0.0.1", "--port", "0",
        ])
    }

    /// Ends it as a crash would.
    func kill() throws {
        try LinuxSystemCalls().kill(pid: self.pid, signal: Signal.kill)
        _ = try Child.wait(pid: self.pid)
    }
}
