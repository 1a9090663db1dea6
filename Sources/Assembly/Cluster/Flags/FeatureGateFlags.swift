internal import ArgumentParser
package import KubernetesAPI
package import Logging

/// The `--feature-gates` flag, shared by all components.
package struct FeatureGateFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Features to switch on or off, as in HPAScaleToZero=true,EnvFiles=false.",
            discussion: "Every gate of Kubernetes is accepted. These have an effect: AllAlpha, AllBeta, "
                + "\(Feature.allCases.map(\.rawValue).sorted().joined(separator: ", ")). "
                + "DynamicResourceAllocation is always on, but setting it or AllBeta to true also serves "
                + "resource.k8s.io/v1beta1, as Kubernetes 1.32 did."
        )
    )
    var featureGates: [String] = []

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// The feature gates from all occurrences of the flag.
    /// - Parameter logger: is told of the gates that were set but have no effect. Pass one once, at the start.
    package func gates(logger: Logger? = nil) throws(BootstrapError) -> FeatureGates {
        do throws(FeatureGates.ParsingError) {
            let gates = try FeatureGates(parsing: self.featureGates.joined(separator: ","))
            let names = gates.withoutEffect.joined(separator: ", ")
            if !names.isEmpty { logger?.warning("these feature gates have no effect", metadata: ["gates": "\(names)"]) }
            return gates
        } catch {
            throw BootstrapError(.badOption, "--feature-gates: \(error)")
        }
    }
}
