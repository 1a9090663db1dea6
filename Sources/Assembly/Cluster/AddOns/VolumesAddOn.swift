internal import ArgumentParser
internal import ControllerRuntime
internal import Controllers
internal import KubernetesClient
internal import LocalVolumes

/// Dynamic provisioning: a CSI driver in each node's process backs PVCs with directories on that node.
struct VolumesAddOn: AddOn {
    /// The flags of local volumes.
    struct Flags: ParsableArguments {
        @Option(help: "Provision claims as directories on their nodes, by a default StorageClass: true or false.")
        var localVolumes = true

        @Option(help: "Install the VolumeSnapshot CRDs and a class for local volumes: true or false.")
        var volumeSnapshots = false

        var addOn: VolumesAddOn { VolumesAddOn(isEnabled: self.localVolumes, hasSnapshots: self.volumeSnapshots) }
    }

    static let settings = Setting.section(
        .cluster,
        [("volumes.local", "local-volumes", .flag), ("volumes.snapshots", "volume-snapshots", .flag)]
    )

    var isEnabled = true
    /// True if the CRDs of VolumeSnapshots are made at the start.
    var hasSnapshots = false

    var flags: [String: String?] {
        ["--local-volumes": self.isEnabled ? nil : "false", "--volume-snapshots": self.hasSnapshots ? "true" : nil]
    }

    func install(on controlPlane: ControlPlaneNode) async throws {
        guard self.hasSnapshots else { return }
        try await SnapshotDefinitions.install(controlPlane.ownClient, clock: controlPlane.clock)
    }

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard self.isEnabled else { return nil }
        let caches = try informers.map(StorageObjects.Caches.init)
        let account = LocalVolumeControllers.account
        let rules = LocalVolumeControllers.rules
        let role = try ControllerRole(account: account, rules: rules, informers: informers)
        return {
            try await role.keep(controlPlane.ownClient)
            try await StorageObjects.keep(controlPlane.ownClient, caches: caches)
        }
    }

    func controllers(_ options: ClusterOptions) -> [any Controller] { self.isEnabled ? LocalVolumeControllers.all : [] }

    func components(on node: NodeComponents) -> [NodeComponents.Component] {
        guard self.isEnabled else { return [] }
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
