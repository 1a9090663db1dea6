import Linux
import RPC
import RPCMessages
import TestSupport
import Wire

/// The runtimes that have to answer alike.
enum RuntimeUnderTest: CaseIterable, Sendable {
    case martlet
    case containerd
    case containerdWithMartletsShim

    /// As it calls itself.
    var name: String { self == .martlet ? "martlet" : "containerd" }

    /// Those that this machine has. `make test` tries Martlet's shim under containerd in `ContainerdTests` only.
    static let present = LongTests.cases([Self.martlet, .containerdWithMartletsShim, .containerd])
        .filter { $0 == .martlet || ContainerdFixture.isPossible }

    /// Runs one with the busybox image; nothing may be left of Martlet's at the end.
    func run(_ body: (any CRIFixture) async throws -> Void) async throws {
        switch self {
        case .martlet:
            try await RuntimeFixture.withBusybox { runtime in
                try await body(runtime)
            }
        case .containerd:
            try await ContainerdFixture.run(runtimeType: ContainerdFixture.runc) { try await body($0) }
        case .containerdWithMartletsShim:
            try await ContainerdFixture.run(runtimeType: ContainerdFixture.martlet) { try await body($0) }
        }
    }
}

extension CRIFixture {
    /// Runs a pod with one container per script, all of them started, while the body runs; then removes it.
    func withPod(
        _ name: String,
        _ scripts: [String],
        sandbox change: (inout CRI.PodSandboxConfig) -> Void = { _ in },
        container: (inout CRI.ContainerConfig) -> Void = { _ in },
        _ body: (_ sandbox: String, _ containers: [String]) async throws -> Void
    ) async throws {
        let pod = self.sandboxConfig(name) {
            $0.linux.cgroupParent = self.cgroupParent
            change(&$0)
        }
        let sandbox = try await self.runSandbox(pod)
        do {
            var ids: [String] = []
            for (index, script) in scripts.enumerated() {
                var config = self.containerConfig("c\(index)", script)
                container(&config)
                let id = try await self.createContainer(sandbox, pod, config)
                try await self.startContainer(id)
                ids.append(id)
            }
            try await body(sandbox, ids)
        } catch {
            try? await self.stopSandbox(sandbox)
            try? await self.removeSandbox(sandbox)
            throw error
        }
        try await self.stopSandbox(sandbox)
        try await self.removeSandbox(sandbox)
    }

    /// Runs a script in a pod of its own to its end, and answers what it printed and how it ended.
    func output(
        _ name: String,
        _ script: String,
        _ container: (inout CRI.ContainerConfig) -> Void = { _ in },
        sandbox: (inout CRI.PodSandboxConfig) -> Void = { _ in }
    ) async throws -> (lines: [String], status: CRI.ContainerStatus) {
        var result: (lines: [String], status: CRI.ContainerStatus) = ([], CRI.ContainerStatus())
        // A last line tells that the log is whole: who writes it may be behind.
        try await self.withPod(name, ["(\(script)) 2>&1; echo end"], sandbox: sandbox, container: container) { _, ids in
            let status = try await self.waitForExit(ids[0])
            try await eventually { try self.log(name, "c0").last == "stdout F end" }
            let lines = try self.log(name, "c0").map { String($0.dropFirst("stdout F ".count)) }
            result = (Array(lines.dropLast()), status)
        }
        return result
    }
}
