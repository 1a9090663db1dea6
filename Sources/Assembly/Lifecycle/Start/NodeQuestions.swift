internal import Core
internal import Documents
internal import Identity
package import KubernetesClient
internal import Linux
package import Logging
package import Node
package import NodeConfiguration
package import NodeState
package import RPC
package import Runtime
internal import Supervision
internal import Transport

/// The ways in which a command asks the node on this machine, each with a short timeout.
package struct NodeQuestions: Sendable {
    package let options: ClusterOptions
    package let logger: Logger

    package init(options: ClusterOptions, logger: Logger) {
        self.options = options
        self.logger = logger
    }

    package var layout: ClusterLayout { ClusterLayout(self.options) }

    /// The PID of the supervisor; nil if the node is stopped.
    package var process: Int32? { ProcessLock.holder(path: self.layout.pidFile) }

    /// The administrator's credentials on a control plane, and the kubelet's on a worker.
    package func clientConfiguration() throws -> ClientConfiguration {
        let path = self.options.isWorker ? self.layout.kubeletKubeconfig : self.options.kubeconfig
        var configuration = try ClientConfiguration(Kubeconfig.connection(at: path), userAgent: "martlet")
        // The kubeconfig may name a load balancer, behind which another control plane would answer for this one.
        if self.options.role == .controlPlane {
            configuration.endpoint = self.options.ownEndpoint.client(trust: .anyone).endpoint
        }
        // A worker's kubeconfig names its balancer, which ends with the node's process.
        if self.options.isWorker, self.process == nil, let endpoint = self.options.endpoint {
            configuration.endpoint = .tcp(host: endpoint.host, port: endpoint.port)
        }
        return configuration
    }

    package func askAPI<Answer: Sendable>(
        within limit: Duration = probeTimeLimit,
        _ body: @escaping @Sendable (KubernetesClient) async throws -> Answer
    ) async throws -> Answer {
        let client = try KubernetesClient(self.clientConfiguration(), logger: self.logger)
        return try await client.shutdown { try await withTimeLimit(limit) { try await body(client) } }
    }

    package func askRuntime<Answer: Sendable>(_ body: @escaping @Sendable (GRPCClient) async throws -> Answer)
        async throws
        -> Answer
    {
        let socket = self.options.externalRuntime?.socket ?? self.layout.runtimeSocket
        let http = try HTTPClient(endpoint: .unix(path: socket), logger: self.logger)
        return try await http.shuttingDown { try await withTimeLimit { try await body(GRPCClient(http: http)) } }
    }

    package func inventory() async throws -> RuntimeInventory {
        try await self.askRuntime { client in
            RuntimeInventory(
                sandboxes: try await client.call(CRI.RuntimeService.listPodSandbox, CRI.ListPodSandboxRequest()).items,
                containers: try await client.call(CRI.RuntimeService.listContainers, CRI.ListContainersRequest())
                    .containers
            )
        }
    }

    /// Returns the path of the OCI runtime that new containers get; nil if the runtime is not the built-in one.
    package func ociRuntime() async throws -> String? {
        try await self.askRuntime { client in
            let request = CRI.StatusRequest { $0.verbose = true }
            return try await client.call(CRI.RuntimeService.status, request).info["ociRuntime"]
        }
    }

    /// Returns the network of a pod on this node; nil while it has none.
    package func network(ofPod name: String, namespace: String) async throws -> PodNamespace? {
        try await self.askRuntime { client in
            let list = CRI.ListPodSandboxRequest {
                $0.filter.labelSelector = ["io.kubernetes.pod.name": name, "io.kubernetes.pod.namespace": namespace]
            }
            let sandboxes = try await client.call(CRI.RuntimeService.listPodSandbox, list).items
            guard let id = sandboxes.first(where: { $0.state == .sandboxReady })?.id else { return nil }
            let request = CRI.PodSandboxStatusRequest {
                $0.podSandboxId = id
                $0.verbose = true
            }
            let answer = try await client.call(CRI.RuntimeService.podSandboxStatus, request)
            let info = try YAMLReader.value(Array((answer.info["info"] ?? "{}").utf8))
            let namespaces = info["runtimeSpec"]?["linux"]?["namespaces"]?.array ?? []
            let network = answer.status.network
            let addresses = ([network.ip] + network.additionalIps.map(\.ip)).compactMap { IPAddress($0) }
            guard let path = namespaces.first(where: { $0["type"]?.string == "network" })?["path"]?.string,
                !addresses.isEmpty
            else { return nil }
            return PodNamespace(path: path, addresses: addresses)
        }
    }
}
