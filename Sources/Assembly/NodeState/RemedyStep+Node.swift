package import Reporting

extension SuggestedCommand {
    /// Returns the command as a shell reads it, for the node of a data directory.
    package func line(forNodeIn dataDirectory: String) -> String {
        self.line(in: dataDirectory == ClusterLayout.defaultDataDirectory ? nil : dataDirectory)
    }
}

extension RemedyStep {
    /// Returns the step that runs a command for the node of a data directory.
    package static func martlet(_ command: SuggestedCommand, in dataDirectory: String) -> Self {
        .run(command.line(forNodeIn: dataDirectory))
    }
}
