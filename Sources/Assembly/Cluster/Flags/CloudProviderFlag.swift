internal import ArgumentParser

/// The kubelet's `--cloud-provider`.
struct CloudProviderFlag: ParsableArguments {
    @Option(help: "With `external`, the node takes no pods until a cloud controller manager has initialized it.")
    var cloudProvider = ""

    func isExternal() throws -> Bool {
        guard ["", "external"].contains(self.cloudProvider) else {
            throw BootstrapError(.badOption, "--cloud-provider \(self.cloudProvider): only `external` is known")
        }
        return !self.cloudProvider.isEmpty
    }
}
