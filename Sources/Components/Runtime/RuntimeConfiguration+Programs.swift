internal import Documents
internal import Linux

extension RuntimeConfiguration {
    /// Returns a message for each missing program that pods need. It says how to install the program, unless it comes
    /// with the name of a program whose package has it.
    package func missingPrograms() -> [(what: String, program: String?)] {
        var missing: [(what: String, program: String?)] = []
        let choice = try? OCIRuntimeChoice(self)
        if choice == nil { missing.append(("neither runc nor crun is installed", "runc")) }
        if let given = self.ociRuntime, let choice, !Files.exists(choice.usual) {
            let what = "the OCI runtime \(given) is not installed: install it, or change runtime.ociRuntime"
            missing.append((what, nil))
        }
        if (try? self.findShim()) == nil {
            let what = "the shim \(Self.shimName) is missing: it belongs beside martlet, or into /usr/local/bin"
            missing.append((what, nil))
        }
        let plugins = NetworkTemplate.plugins.filter(self.lacks)
        if !plugins.isEmpty {
            let names = plugins.joined(separator: ", ")
            missing.append(("no CNI plugin \(names) in \(self.pluginDirectories.joined(separator: " or "))", "portmap"))
        }
        // The CNI portmap plugin calls iptables.
        if Program("iptables") == nil { missing.append(("iptables is not installed", "iptables")) }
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
