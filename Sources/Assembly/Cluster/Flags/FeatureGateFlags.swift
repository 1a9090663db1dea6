internal import ArgumentParser
package import KubernetesAPI
package import Logging

/// The `--feature-gates` flag, shared by all components.
package struct FeatureGateFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Features to switch on or off, as in HPAScaleToZero=true,EnvFiles=false.",
            discussion: "Every gate of Kubernetes is accepted. These have an effect: AllAlpha, AllBeta, "
                + "\(Feature.allCases.map(\.rawValue).sorted().joined(separator: ", "))."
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

extension FeatureGates {
    /// Names the gates that were set but have no effect. A program calls this once, when it starts.
    package func logThoseWithoutEffect(to logger: Logger) {
        let names = self.withoutEffect.joined(separator: ", ")
        if !names.isEmpty { logger.warning("these feature gates have no effect", metadata: ["gates": "\(names)"]) }
    }
}
