internal import RPC

/// A pod with one sleeping container, run directly through a runtime's CRI.
struct NodePod: Sendable {
    /// The duration of each step in a pod's lifecycle.
    struct Life {
        var sandbox = Duration.zero
        var container = Duration.zero
        var exec = Duration.zero
        var removal = Duration.zero
    }

    private typealias Methods = CRI.RuntimeService

    private let client: GRPCClient
    private let config: CRI.PodSandboxConfig

    init(_ name: String, _ runtime: NodeRuntime) {
        self.client = runtime.client
        self.config = CRI.PodSandboxConfig { config in
            config.metadata = CRI.PodSandboxMetadata {
                $0.name = name
                $0.namespace = "bench"
                $0.uid = name
            }
            config.hostname = name
            config.logDirectory = "\(runtime.directory)/logs/\(name)"
            config.linux = CRI.LinuxPodSandboxConfig {
                $0.cgroupParent = "\(IsolatedRun.current.cgroup)/\(name)"
                $0.securityContext = CRI.LinuxSandboxSecurityContext {
                    $0.namespaceOptions = CRI.NamespaceOption { $0.pid = .container }
                }
            }
        }
    }

    /// Runs the pod's whole lifecycle, from the sandbox's creation to its removal, and times each step.
    func live() async throws -> Life {
        var (life, sandbox, container) = try await self.start()
        life.exec = try await ContinuousClock().measure {
            let request = CRI.ExecSyncRequest {
                $0.containerId = container
                $0.cmd = ["/bin/busybox", "true"]
                $0.timeout = 10
            }
            let response = try await self.client.call(Methods.execSync, request)
            guard response.exitCode == 0 else { throw BenchError(message: "exec ended with \(response.exitCode)") }
        }
        life.removal = try await ContinuousClock().measure {
            _ = try await self.client.call(
                Methods.stopContainer,
                CRI.StopContainerRequest { $0.containerId = container }
            )
            _ = try await self.client.call(
                Methods.stopPodSandbox,
                CRI.StopPodSandboxRequest { $0.podSandboxId = sandbox }
            )
            _ = try await self.client.call(
                Methods.removePodSandbox,
                CRI.RemovePodSandboxRequest { $0.podSandboxId = sandbox }
            )
        }
        return life
    }

    /// Creates the sandbox and starts the container, and returns the times and their IDs.
    func start() async throws -> (Life, sandbox: String, container: String) {
        var life = Life()
        var sandbox = ""
        var container = ""
        life.sandbox = try await ContinuousClock().measure {
            sandbox = try await self.client.call(
                Methods.runPodSandbox,
                CRI.RunPodSandboxRequest { $0.config = self.config }
            ).podSandboxId
        }
        life.container = try await ContinuousClock().measure {
            let request = CRI.CreateContainerRequest {
                $0.podSandboxId = sandbox
                $0.config = Self.container
                $0.sandboxConfig = self.config
            }
            container = try await self.client.call(Methods.createContainer, request).containerId
            _ = try await self.client.call(
                Methods.startContainer,
                CRI.StartContainerRequest { $0.containerId = container }
            )
        }
        return (life, sandbox, container)
    }

    private static var container: CRI.ContainerConfig {
        CRI.ContainerConfig { config in
            config.metadata = CRI.ContainerMetadata { $0.name = "main" }
            config.image = CRI.ImageSpec { $0.image = NodeRuntime.image }
            config.logPath = "main.log"
            config.linux = CRI.LinuxContainerConfig {
                $0.securityContext = CRI.LinuxContainerSecurityContext {
                    $0.namespaceOptions = CRI.NamespaceOption { $0.pid = .container }
                }
            }
        }
    }
}
