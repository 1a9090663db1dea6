package import ControllerRuntime
package import DesiredObjects
package import Kubelet
package import KubernetesClient
internal import Linux
package import NodeConfiguration
package import Proxy
package import Reporting
package import Settings

/// A part of a node, such as the kubelet or the ingress: a section of `NodeSettings` that says what it needs and does.
///
/// The start, the preflight checks, the firewall, `martlet status` and `martlet reset` ask all components, and name
/// none. They also ask one that is disabled, since it may have to remove what it has made earlier. Every requirement
/// but `logNames` has a default that does nothing.
package protocol NodeComponent: SettingsSection {
    /// The names that it has in the node's log.
    var logNames: [String] { get }
    /// The names of its own entries in the data directory and in the state directory, which a reset removes.
    var fileNames: [String] { get }
    /// The names of its leader election Leases in `kube-system`.
    var leases: [String] { get }
    /// The client certificates that a control plane issues for it.
    var certificates: [ClusterCertificate] { get }

    /// Returns a function for the ports that it serves to the world, which follow from API objects.
    func watchPublishedPorts(_ options: ClusterOptions) -> PortWatch

    /// Returns the API objects that the control planes keep for it.
    func desiredObjects(_ options: ClusterOptions) -> [DesiredObject]
    /// Creates the objects that the user may replace. It is called once at each start of a control plane.
    func install(with client: KubernetesClient, clock: any WallClock) async throws

    /// Returns the controllers that it adds to the controller manager.
    func controllers(_ options: ClusterOptions) -> [any Controller]
    /// Returns the tasks that it runs in the controllers' process.
    func tasks(on controlPlane: ControlPlaneClients) -> [ComponentTask]
    /// Returns the tasks that it runs on every node.
    func tasks(on node: NodeContext) async throws -> [ComponentTask]

    /// Tells the kubelet what it must know of this component.
    func configure(_ kubelet: inout Kubelet.Configuration, on node: NodeContext)
    /// Tells the service proxy what it must know of this component.
    func configure(_ proxy: inout ProxyConfiguration, on node: NodeContext)
    /// Tells the enforcement of NetworkPolicies what it must know of this component.
    func configure(_ policies: inout PolicyCompiler, on node: NodeContext)

    /// Returns what `martlet status` is to report about it on a running node.
    func findings(_ options: ClusterOptions) -> [Finding]
    /// Returns further such findings, for which it needs the API.
    func findings(_ options: ClusterOptions, asking client: KubernetesClient) async throws -> [Finding]
    /// Returns its servers that must accept connections at the node's address now, for `martlet status` to try.
    func servers(_ options: ClusterOptions) -> [ServedPorts]
    /// Removes the parts of it that outlive a node's processes.
    func removeFromHost(_ options: ClusterOptions) async throws
}

extension NodeComponent {
    package var fileNames: [String] { [] }
    package var leases: [String] { [] }
    package var certificates: [ClusterCertificate] { [] }

    package func watchPublishedPorts(_ options: ClusterOptions) -> PortWatch { { [] } }
    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] { [] }
    package func install(with client: KubernetesClient, clock: any WallClock) async throws {}
    package func controllers(_ options: ClusterOptions) -> [any Controller] { [] }
    package func tasks(on controlPlane: ControlPlaneClients) -> [ComponentTask] { [] }
    package func tasks(on node: NodeContext) async throws -> [ComponentTask] { [] }
    package func configure(_ kubelet: inout Kubelet.Configuration, on node: NodeContext) {}
    package func configure(_ proxy: inout ProxyConfiguration, on node: NodeContext) {}
    package func configure(_ policies: inout PolicyCompiler, on node: NodeContext) {}
    package func findings(_ options: ClusterOptions) -> [Finding] { [] }
    package func findings(_ options: ClusterOptions, asking client: KubernetesClient) async throws -> [Finding] { [] }
    package func servers(_ options: ClusterOptions) -> [ServedPorts] { [] }
    package func removeFromHost(_ options: ClusterOptions) async throws {}
}

/// Work that runs until it is cancelled. The node restarts it when it fails, and reports its health under its name.
package typealias ComponentTask = (name: String, run: @Sendable () async throws -> Void)

/// A server that a component runs on a node, with some of its TCP ports.
package typealias ServedPorts = (name: String, ports: [Int])

/// Tells some ports as they are at the moment. It is cheap enough to be called every few seconds.
package typealias PortWatch = @Sendable () -> Set<Int>

extension NodeSettings {
    /// All components, in the order of their sections. Each call searches for the sections, which is slow.
    package var components: [any NodeComponent] { self.sections.compactMap { $0 as? any NodeComponent } }
}

extension ClusterOptions {
    /// All components, in the order of their sections. The sections are found once, and cast at each call.
    package var components: [any NodeComponent] { self.sections.compactMap { $0 as? any NodeComponent } }

    /// Returns a function for the ports that all components serve to the world.
    package func watchPublishedPorts() -> PortWatch {
        let watches = self.components.map { $0.watchPublishedPorts(self) }
        return { Set(watches.flatMap { $0() }) }
    }
}
