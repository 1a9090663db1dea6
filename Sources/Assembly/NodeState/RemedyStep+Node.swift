package import Reporting

extension RemedyStep {
    /// Returns the step that runs a subcommand of `martlet` for the node of a data directory.
    package static func martlet(_ arguments: String, in dataDirectory: String) -> Self {
        guard dataDirectory != ClusterLayout.defaultDataDirectory else { return .run("martlet \(arguments)") }
        return .run("martlet \(arguments) --data-dir \(Self.quoted(dataDirectory))")
    }
}
