internal import ArgumentParser
package import KubernetesAPI

/// The `--feature-gates` flag, shared by all components: enables features that are off in Kubernetes 1.32.
package struct FeatureGateFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Features to switch on, as in ImageVolume=true,AllBeta=true.",
            discussion: "There are \(FeatureGates.names.joined(separator: ", "))."
        )
    )
    var featureGates: [String] = []

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// The feature gates from all occurrences of the flag.
    package func gates() throws(BootstrapError) -> FeatureGates {
        do throws(FeatureGates.ParsingError) {
            return try FeatureGates(parsing: self.featureGates.joined(separator: ","))
        } catch {
            throw BootstrapError(.badOption, "--feature-gates: \(error)")
        }
    }
}
