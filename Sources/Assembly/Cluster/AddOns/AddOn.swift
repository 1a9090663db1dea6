internal import ControllerRuntime
internal import KubernetesClient

/// An optional part of a cluster that Martlet brings itself, where other distributions install a chart or a manifest.
///
/// A value holds the add-on's checked settings. It is asked for its parts even while it is switched off, since it may
/// have to remove what it made before.
protocol AddOn: Hashable, Sendable {
    /// One pass that makes the missing objects and corrects the changed ones.
    typealias Keeper = @Sendable () async throws -> Void

    /// Its keys in the configuration file.
    static var settings: [Setting] { get }

    /// The flags that lead to this value, by name. A flag that is not to be recorded has nil.
    var flags: [String: String?] { get }

    /// Makes the objects that are the user's to replace, once at each start of a control plane.
    func install(on controlPlane: ControlPlaneNode) async throws

    /// Returns the pass over its API objects, which the leading control plane runs again and again; nil for none.
    /// - Parameter informers: those for the pass to read from; nil if it is to ask the API server.
    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper?

    /// Returns the controllers that it adds to the controller manager.
    func controllers(_ options: ClusterOptions) -> [any Controller]

    /// Returns the components that it runs beside the controller manager.
    func components(on controlPlane: ControlPlaneNode) -> [NodeComponents.Component]

    /// Returns the components that it runs on every node.
    func components(on node: NodeComponents) async throws -> [NodeComponents.Component]

    /// Ends whatever of it outlives a node's processes. It does nothing where there is nothing.
    func removeFromHost(_ options: ClusterOptions) async throws
}

extension AddOn {
    func install(on controlPlane: ControlPlaneNode) async throws {}
    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? { nil }
    func controllers(_ options: ClusterOptions) -> [any Controller] { [] }
    func components(on controlPlane: ControlPlaneNode) -> [NodeComponents.Component] { [] }
    func removeFromHost(_ options: ClusterOptions) async throws {}
}
