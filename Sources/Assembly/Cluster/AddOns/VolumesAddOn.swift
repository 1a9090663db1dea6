internal import ControllerRuntime
internal import Controllers
internal import KubernetesClient
internal import LocalVolumes
internal import Settings

/// Dynamic provisioning: a CSI driver in each node's process backs PVCs with directories on that node.
struct VolumesAddOn: AddOn {
    static let scope: SettingScope? = .cluster

    @Setting("Provision claims as directories on their nodes, by a default StorageClass.", flag: "local-volumes")
    var local = true
    @Setting("Install the VolumeSnapshot CRDs and a class for local volumes.", flag: "volume-snapshots")
    var snapshots = false

    func install(on controlPlane: ControlPlaneNode) async throws {
        guard self.snapshots else { return }
        try await SnapshotDefinitions.install(controlPlane.ownClient, clock: controlPlane.clock)
    }

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard self.local else { return nil }
        let caches = try informers.map(StorageObjects.Caches.init)
        let account = LocalVolumeControllers.account
        let rules = LocalVolumeControllers.rules
        let role = try ControllerRole(account: account, rules: rules, informers: informers)
        return {
            try await role.keep(controlPlane.ownClient)
            try await StorageObjects.keep(controlPlane.ownClient, caches: caches)
        }
    }

    func controllers(_ options: ClusterOptions) -> [any Controller] { self.local ? LocalVolumeControllers.all : [] }

    func components(on node: NodeComponents) -> [NodeComponents.Component] {
        guard self.local else { return [] }
        return [("local-volumes", { try await Self.runDriver(on: node) })]
    }

    private static func runDriver(on node: NodeComponents) async throws {
        let configuration = LocalVolumeDriver.Configuration(
            nodeName: node.options.nodeName,
            directory: node.layout.volumes,
            socket: "\(node.options.kubeletDirectory)/plugins_registry/local.sock"
        )
        try await LocalVolumeDriver(configuration, clock: node.clock, logger: node.logger.of("local-volumes")).run()
    }
}
