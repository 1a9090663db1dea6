internal import Core
internal import Linux
internal import Logging
internal import Systemd

/// The runtime's configuration and its host, which every part may read and none changes.
final class RuntimeContext: Sendable {
    let configuration: RuntimeConfiguration
    let paths: RuntimePaths
    let system: any SystemCalls
    let host: SpecificationBuilder.Host
    /// The machine's systemd, if it has one.
    let units = UnitManager.system
    let clock: any WallClock
    let logger: Logger

    init(
        _ configuration: RuntimeConfiguration,
        system: any SystemCalls = LinuxSystemCalls(),
        clock: any WallClock = SystemWallClock(),
        logger: Logger
    ) throws {
        let cgroups = CgroupLayout(try system.mountTable())
        self.configuration = configuration
        self.paths = RuntimePaths(configuration)
        self.system = system
        self.clock = clock
        self.logger = logger
        // Containers get the raised limit, and not the 1,024 of the shell from which the node may have been started.
        DescriptorLimit.raise()
        self.host = SpecificationBuilder.Host(
            cgroups: cgroups,
            capabilities: CapabilityNames.held(),
            missingControllers: ["hugetlb", "memory", "cpu"].filter { !cgroups.has(controller: $0) },
            isInUserNamespace: UserNamespace.current != nil,
            hasAppArmor: AppArmorDefault.isSupported,
            oomScoreMin: OOMScore.lowest(),
            openFilesMax: UInt64(DescriptorLimit.current)
        )
    }

    /// Nanoseconds since the Unix epoch.
    var now: Int64 { self.clock.now().nanosecondsSinceEpoch }
}
