internal import Linux
internal import NodeState
package import Runtime
internal import Settings

extension ClusterLayout {
    /// The layout for the directories that `options` names.
    package init(_ options: ClusterOptions) {
        self.init(dataDirectory: options.dataDirectory, stateDirectory: options.stateDirectory)
    }

    /// The file in which each start saves its settings.
    package var settings: SavedSettings { SavedSettings(dataDirectory: self.dataDirectory) }

    /// The settings of the last start.
    package var lastSettings: NodeSettings { self.settings.record.settings.decode().settings }
}

extension ClusterOptions {
    /// The container runtime's configuration.
    package var runtimeConfiguration: RuntimeConfiguration {
        let layout = ClusterLayout(self)
        var configuration = RuntimeConfiguration(
            address: layout.runtimeSocket,
            root: self.dataDirectory,
            state: self.stateDirectory,
            foreignShimPath: self.runtime.shim,
            ociRuntime: self.runtime.ociRuntime,
            handlers: self.runtime.handlers,
            cniConfDir: self.networkDirectory,
            cgroupParent: "/" + self.cgroupName,
            registryConfigPath: self.runtime.registryConfigPath
        )
        if !self.hasExternalNetwork {
            configuration.ignoredNetworkPlugins = HostPathConflict.providerPlugins
            // The copies in /opt/cni/bin may be those of a bundle that is gone.
            configuration.cniBinDirs = BundledFiles.searchPath(.networkPlugins, host: configuration.cniBinDirs)
        }
        if let paths = self.hostPaths, paths.hasNetworkNamespaces {
            configuration.sharedNetworkNamespaces = paths.networkNamespaces
        }
        return configuration
    }
}
