internal import NodeState
internal import Runtime
package import Settings

/// A registry for development at `localhost`, which puts pushed images straight into the node's store.
package struct LocalRegistrySection: NodeBoundSection {
    package static let scope: SettingScope? = .cluster

    @Setting(
        "The port of a registry at localhost, to which every user of the machine can push images; 0 for none.",
        // The port in a backup may be that of another named cluster.
        traits: .survivesRestore,
        rule: .within(0...65_535)
    )
    package var port = 0

    /// The host and port in the names of its images; nil if it is off.
    package var name: String? { self.port == 0 ? nil : LocalRegistry.name(port: self.port) }

    /// Its port on the host of local nodes or of a `PrivateNetwork`. It must be the same, since images are named by it.
    var publishedPorts: [PublishedPort] {
        self.port == 0 ? [] : [PublishedPort(address: PublishedPort.loopback, port: self.port, nodePort: self.port)]
    }

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        guard self.port != 0, options.externalRuntime != nil else { return }
        problems.add(self.$port, "needs the built-in runtime, and not \(options.runtime.$endpoint)")
    }

    package func ports(_ options: ClusterOptions) -> [PortClaim] {
        self.port == 0 ? [] : [PortClaim(self.$port, at: PublishedPort.loopback)]
    }
}
