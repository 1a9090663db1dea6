internal import Documents
internal import Linux

extension RuntimeConfiguration {
    /// Returns a message for each missing program that pods need, saying how to install it.
    package func missingPrograms() -> [String] {
        var missing: [String] = []
        let choice = try? OCIRuntimeChoice(self)
        if choice == nil { missing.append("neither runc nor crun is installed: \(MissingProgram("runc").remedy)") }
        if let given = self.ociRuntime, let choice, !Files.exists(choice.usual) {
            missing.append("the OCI runtime \(given) is not installed: install it, or change runtime.ociRuntime")
        }
        if (try? self.findShim()) == nil {
            missing.append("the shim \(Self.shimName) is missing: it belongs beside martlet, or into /usr/local/bin")
        }
        let plugins = NetworkTemplate.plugins.filter(self.lacks)
        if !plugins.isEmpty {
            let names = plugins.joined(separator: ", ")
            missing.append(
                "no CNI plugin \(names) in \(self.pluginDirectories.joined(separator: " or ")): "
                    + MissingProgram("portmap").remedy
            )
        }
        // The CNI portmap plugin calls iptables.
        if Program("iptables") == nil {
            missing.append(MissingProgram("iptables").description)
        }
        return missing
    }

    /// Returns the plugins that others have put into the CNI configuration for new pods, and whose programs are
    /// missing. Blocks.
    package func missingNetworkPlugins() -> [String] {
        let list = try? NetworkConfigurations(directory: self.cniConfDir, ignoredPlugins: self.ignoredNetworkPlugins)
            .current()
        let types = (list?.plugins ?? []).compactMap { $0["type"]?.string }
        return types.filter { !NetworkTemplate.plugins.contains($0) && self.lacks(plugin: $0) }
    }

    private func lacks(plugin: String) -> Bool {
        NetworkPlugins(directories: self.pluginDirectories).program(of: plugin) == nil
    }
}
