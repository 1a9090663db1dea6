package import Settings

/// A section of `NodeSettings` whose values must fit the rest of the node. Both requirements have empty defaults.
package protocol NodeBoundSection: SettingsSection {
    /// Adds the problems of values that do not fit other sections, the node's role, or its addresses.
    func validate(_ problems: inout SettingProblems, in options: ClusterOptions)
    /// Returns the ports that its settings choose.
    func ports(_ options: ClusterOptions) -> [PortClaim]
}

extension NodeBoundSection {
    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {}
    package func ports(_ options: ClusterOptions) -> [PortClaim] { [] }
}

extension ClusterOptions {
    /// The ports that the settings choose.
    package var ports: [PortClaim] { self.sections.flatMap { ($0 as? any NodeBoundSection)?.ports(self) ?? [] } }
}
