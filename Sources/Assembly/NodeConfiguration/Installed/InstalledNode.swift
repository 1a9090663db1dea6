internal import APIServer
internal import Glibc
internal import Linux
internal import Reporting
internal import Settings
internal import Supervision

/// A node that has been started on this machine, whose settings are read from its last start.
package enum InstalledNode {
    /// Returns the options of the last start in a data directory. Throws if it holds no cluster.
    package static func options(in directory: String) throws -> ClusterOptions {
        try HostRequirements.check()
        let options = try Self.read(directory)
        BundledFiles.prefersHostPrograms = options.preferHostPrograms
        return options
    }

    private static func read(_ directory: String) throws -> ClusterOptions {
        var last = DirectoryMarker.read(in: directory)?.record ?? NodeRecord()
        SavedSettings(dataDirectory: directory).appliedFile.markOrigins(in: &last.settings)
        if last.settings[\.$stateDirectory] != nil, let options = try? ClusterOptions(last) { return options }
        // The next start writes a marker anew that is lost or damaged. Until then, the saved settings stand in.
        if case var saved = SavedSettings(dataDirectory: directory).record, !saved.isEmpty {
            saved.settings[\.$dataDirectory] = directory
            return try ClusterOptions(saved)
        }
        guard !last.isEmpty else {
            try SavedSettings(dataDirectory: directory).check()
            try DataDiskRecord(dataDirectory: directory).check()
            if directory == SettingsFile.dataDirectory { try SettingsFile.checkDefault() }
            throw BootstrapError(.badOption, "there is no cluster in \(directory): name its directory with --data-dir")
        }
        return try ClusterOptions(last)
    }

    /// Returns the options with which a node can be found and stopped, even if this version refuses one of its
    /// settings; nil if the directory holds no cluster.
    package static func locate(in directory: String) -> ClusterOptions? {
        if let options = try? Self.options(in: directory) { return options }
        guard let last = DirectoryMarker.read(in: directory)?.record, !last.isEmpty else { return nil }
        var ignored = SettingProblems()
        return ClusterOptions(last, preferring: nil, problems: &ignored)
    }

    /// Returns the options of the node that has last used a state directory, wherever its data are; nil for none.
    package static func options(withState directory: String) -> ClusterOptions? {
        DirectoryMarker.read(in: directory)?.settings[\.$dataDirectory].flatMap(Self.locate)
    }
}
