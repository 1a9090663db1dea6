package import Settings

/// The addresses at which the control planes are reached together.
package struct ControlPlaneSection: NodeBoundSection {
    package static let scope: SettingScope? = .allControlPlanes

    @Setting("The address of a load balancer for the API servers; none is needed.")
    package var endpoint: ControlPlaneEndpoint?
    @Setting(
        "A free IP on the control planes' link. A healthy one holds it, for clients outside the cluster.",
        flag: "control-plane-vip"
    )
    package var virtualIP: IPAddress?

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        guard let address = self.virtualIP else { return }
        if !options.families.contains(address.family) || !address.isGlobalUnicast
            || options.nodeAddresses.contains(address)
        {
            problems.add(self.$virtualIP, "is not a free IP of the cluster's families")
        }
    }
}
