import Linux
import RPC
import RPCMessages
import Runtime
import TestSupport
import Wire

/// A container runtime with the busybox image, asked over CRI: Martlet's or containerd.
protocol CRIFixture: Sendable {
    /// The directory that all of it is in; pods' logs are in `logs`.
    var scratch: String { get }
    /// The CRI endpoint's socket.
    var address: String { get }
    /// The group that pods' groups are below.
    var cgroupParent: String { get }
    var client: GRPCClient { get }
}

extension CRIFixture {
    /// Returns when the runtime answers.
    func waitUntilServed() async throws {
        try await eventually("the runtime must serve") {
            (try? await self.client.call(CRI.RuntimeService.version, CRI.VersionRequest())) != nil
        }
    }

    func sandboxConfig(_ name: String, _ change: (inout CRI.PodSandboxConfig) -> Void = { _ in })
        -> CRI.PodSandboxConfig
    {
        var config = CRI.PodSandboxConfig()
        config.metadata = CRI.PodSandboxMetadata {
            $0.name = name
            $0.namespace = "default"
            $0.uid = "uid-" + name
        }
        config.hostname = name
        config.logDirectory = self.scratch + "/logs/" + name
        config.dnsConfig = CRI.DNSConfig { $0.servers = ["10.96.0.10"] }
        config.linux = CRI.LinuxPodSandboxConfig {
            $0.securityContext = CRI.LinuxSandboxSecurityContext {
                $0.namespaceOptions = CRI.NamespaceOption { $0.pid = .container }
            }
        }
        change(&config)
        return config
    }

    func runSandbox(_ config: CRI.PodSandboxConfig) async throws -> String {
        let request = CRI.RunPodSandboxRequest { $0.config = config }
        return try await self.client.call(CRI.RuntimeService.runPodSandbox, request).podSandboxId
    }

    func containerConfig(_ name: String, _ script: String) -> CRI.ContainerConfig {
        CRI.ContainerConfig {
            $0.metadata = CRI.ContainerMetadata { $0.name = name }
            $0.image = CRI.ImageSpec { $0.image = "busybox:test" }
            $0.command = ["/bin/sh", "-c", script]
            $0.logPath = name + ".log"
            $0.linux = CRI.LinuxContainerConfig {
                $0.securityContext = CRI.LinuxContainerSecurityContext {
                    $0.namespaceOptions = CRI.NamespaceOption { $0.pid = .container }
                }
            }
        }
    }

    func createContainer(
        _ sandboxID: String,
        _ sandbox: CRI.PodSandboxConfig,
        _ config: CRI.ContainerConfig
    ) async throws -> String {
        let request = CRI.CreateContainerRequest {
            $0.podSandboxId = sandboxID
            $0.config = config
            $0.sandboxConfig = sandbox
        }
        return try await self.client.call(CRI.RuntimeService.createContainer, request).containerId
    }

    func startContainer(_ id: String) async throws {
        _ = try await self.client.call(
            CRI.RuntimeService.startContainer,
            CRI.StartContainerRequest { $0.containerId = id }
        )
    }

    func status(_ id: String) async throws -> CRI.ContainerStatus {
        let request = CRI.ContainerStatusRequest { $0.containerId = id }
        return try await self.client.call(CRI.RuntimeService.containerStatus, request).status
    }

    /// Polls until the container has ended.
    func waitForExit(_ id: String) async throws -> CRI.ContainerStatus {
        try await eventualValue("container \(id) must end") {
            let status = try await self.status(id)
            return status.state == .containerExited ? status : nil
        }
    }

    func exec(_ id: String, _ script: String, timeout: Int64 = 60) async throws -> (
        output: String, error: String, code: Int32
    ) {
        let request = CRI.ExecSyncRequest {
            $0.containerId = id
            $0.cmd = ["/bin/sh", "-c", script]
            $0.timeout = timeout
        }
        let response = try await self.client.call(CRI.RuntimeService.execSync, request)
        let texts = [response.stdout, response.stderr].map { String(decoding: $0, as: UTF8.self) }
        return (texts[0], texts[1], response.exitCode)
    }

    func stopContainer(_ id: String, timeout: Int64 = 0) async throws {
        let request = CRI.StopContainerRequest {
            $0.containerId = id
            $0.timeout = timeout
        }
        _ = try await self.client.call(CRI.RuntimeService.stopContainer, request)
    }

    func removeContainer(_ id: String) async throws {
        _ = try await self.client.call(
            CRI.RuntimeService.removeContainer,
            CRI.RemoveContainerRequest { $0.containerId = id }
        )
    }

    func stopSandbox(_ id: String) async throws {
        _ = try await self.client.call(
            CRI.RuntimeService.stopPodSandbox,
            CRI.StopPodSandboxRequest { $0.podSandboxId = id }
        )
    }

    func removeSandbox(_ id: String) async throws {
        let request = CRI.RemovePodSandboxRequest { $0.podSandboxId = id }
        _ = try await self.client.call(CRI.RuntimeService.removePodSandbox, request)
    }

    /// The messages of a log in alphabetical order, once there are that many: who writes them may be behind.
    func log(_ pod: String, _ container: String, lines: Int) async throws -> [String] {
        try await eventually { try self.log(pod, container).count >= lines }
        return try self.log(pod, container).sorted()
    }

    /// The messages of a container's log, by stream.
    func log(_ pod: String, _ container: String) throws -> [String] {
        let bytes = try Files.read("\(self.scratch)/logs/\(pod)/\(container).log")
        // containerd writes times without the zeros at their end.
        return String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { line in
            String(line.drop { $0 != " " }.dropFirst())
        }
    }
}
