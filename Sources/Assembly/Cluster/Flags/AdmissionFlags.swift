internal import APIServer
internal import ArgumentParser

/// The kube-apiserver flags that select and configure admission plugins.
package struct AdmissionFlags: ParsableArguments {
    @Option(help: "Admission plugins to run beside the default ones, separated by commas.")
    var enableAdmissionPlugins: [String] = []
    @Option(help: "Admission plugins not to run, separated by commas.") var disableAdmissionPlugins: [String] = []
    @Option(help: "The configuration of PodSecurity and EventRateLimit, a file of kind AdmissionConfiguration.")
    var admissionControlConfigFile: String?

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Returns the admission settings, with `defaults` where no flag is given. Throws for a wrong value or file.
    package func options(defaults: AdmissionOptions = AdmissionOptions()) throws -> AdmissionOptions {
        let enabled = Self.names(self.enableAdmissionPlugins)
        let disabled = Self.names(self.disableAdmissionPlugins)
        let both = enabled.intersection(disabled).sorted()
        guard both.isEmpty else {
            let flags = "--enable-admission-plugins and --disable-admission-plugins"
            throw BootstrapError(.badOption, "\(flags) both name \(both.joined(separator: ", "))")
        }
        var options = defaults
        options.enabled = defaults.enabled.subtracting(disabled).union(enabled)
        options.disabled = disabled
        if let path = self.admissionControlConfigFile { options.configuration = try Self.configuration(path) }
        return options
    }

    private static func names(_ lists: [String]) -> Set<String> {
        Set(lists.flatMap { $0.split(separator: ",") }.map(String.init))
    }

    private static func configuration(_ path: String) throws -> AdmissionConfiguration {
        let flag = "--admission-control-config-file"
        // Relative paths in the file start at its directory.
        let directory = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        do {
            return try AdmissionConfiguration(yaml: try RequiredFile.read(path, flag: flag)) { name in
                try RequiredFile.read(name.hasPrefix("/") ? name : directory + name, flag: flag)
            }
        } catch let error as ConfigurationError {
            throw BootstrapError(.badOption, "\(flag): \(path): \(error)")
        }
    }
}
