internal import ArgumentParser
internal import KubernetesAPI
internal import Logging
internal import NodeConfiguration
internal import Reporting

/// The `--feature-gates` flag of a component that runs alone.
struct FeatureGateFlags: ParsableArguments {
    @Option(help: ArgumentHelp(FeatureGates.help)) var featureGates: [String] = []

    /// The feature gates from all occurrences of the flag.
    /// - Parameter logger: is told of the gates that were set but have no effect.
    func gates(logger: Logger) throws(BootstrapError) -> FeatureGates {
        do throws(FeatureGates.ParsingError) {
            let gates = try FeatureGates(parsing: self.featureGates.joined(separator: ","))
            gates.warnOfThoseWithoutEffect(on: logger)
            return gates
        } catch {
            throw BootstrapError(.badOption, "--feature-gates: \(error)")
        }
    }
}

extension FeatureGates {
    func warnOfThoseWithoutEffect(on logger: Logger) {
        let names = self.withoutEffect.joined(separator: ", ")
        if !names.isEmpty { logger.warning("these feature gates have no effect", metadata: ["gates": "\(names)"]) }
    }
}
