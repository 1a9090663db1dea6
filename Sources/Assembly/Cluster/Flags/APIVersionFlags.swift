internal import ArgumentParser
package import KubernetesAPI

/// The `--runtime-config` flag of kube-apiserver.
package struct APIVersionFlags: ParsableArguments {
    @Option(help: "Optional API versions to serve, as in resource.k8s.io/v1beta1=true.")
    var runtimeConfig = ""

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Switches the versions. Throws for one that cannot be switched.
    package func apply(to features: inout FeatureGates) throws(BootstrapError) {
        do throws(FeatureGates.ParsingError) {
            try features.apply(runtimeConfig: self.runtimeConfig)
        } catch {
            throw BootstrapError(.badOption, "--runtime-config: \(error)")
        }
    }
}
