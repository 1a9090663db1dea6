internal import KubernetesAPI
internal import Logging

extension ResourceManager {
    /// Restores the allocations of an earlier kubelet. Blocking.
    /// - Throws: if they do not match the configuration or the machine.
    init(_ configuration: Kubelet.Configuration, logger: Logger) throws(OperationError) {
        let topology = CPUTopology.read()
        var cpus: CPUManager?
        if configuration.givesOutCPUs {
            cpus = try CPUManager(
                topology: topology,
                reserved: Self.reserved(configuration, topology),
                path: "\(configuration.rootDirectory)/cpu_manager_state"
            )
        }
        self.init(
            devices: DeviceManager(directory: "\(configuration.rootDirectory)/device-plugins", logger: logger),
            cpus: cpus,
            policy: configuration.topologyPolicy,
            scope: configuration.topologyScope,
            nodes: topology.nodes
        )
    }

    /// The CPUs that are kept for the system: those that are named, or as many whole ones as are reserved.
    private static func reserved(_ configuration: Kubelet.Configuration, _ topology: CPUTopology) -> CPUSet {
        if let cpus = configuration.reservedCPUs { return cpus }
        let milli = configuration.reserved["cpu"]?.milliValue ?? 0
        return CPUChoice.take(Int((milli + 999) / 1000), from: topology.cpus, in: topology) ?? topology.cpus
    }
}
