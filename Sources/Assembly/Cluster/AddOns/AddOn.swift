internal import ControllerRuntime
internal import KubernetesClient
internal import Settings

/// An optional part of a cluster that is built into Martlet, where other distributions install a chart or a manifest.
///
/// It is a section of `NodeSettings`. Its methods are called even while it is disabled, since it may have
/// to remove what it created earlier.
protocol AddOn: NodeBoundSection {
    /// One reconciliation pass, which creates the missing objects and corrects the changed ones.
    typealias Keeper = @Sendable () async throws -> Void

    /// Creates the objects that the user may replace. It is called once at each start of a control plane.
    func install(on controlPlane: ControlPlaneNode) async throws

    /// Returns the pass that reconciles the add-on's API objects, which the leading control plane runs periodically;
    /// nil if there is none.
    /// - Parameter informers: the informers that the pass reads from; nil if it must query the API server.
    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper?

    /// Returns the controllers that it adds to the controller manager.
    func controllers(_ options: ClusterOptions) -> [any Controller]

    /// Returns the components that it runs beside the controller manager.
    func components(on controlPlane: ControlPlaneClients) -> [NodeComponents.Component]

    /// Returns the components that it runs on every node.
    func components(on node: NodeComponents) async throws -> [NodeComponents.Component]

    /// Removes the parts of the add-on that outlive a node's processes, if there are any.
    func removeFromHost(_ options: ClusterOptions) async throws
}

extension AddOn {
    func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {}

    func install(on controlPlane: ControlPlaneNode) async throws {}
    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? { nil }
    func controllers(_ options: ClusterOptions) -> [any Controller] { [] }
    func components(on controlPlane: ControlPlaneClients) -> [NodeComponents.Component] { [] }
    func removeFromHost(_ options: ClusterOptions) async throws {}
}
