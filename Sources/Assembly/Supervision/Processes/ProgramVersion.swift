internal import Synchronization

/// The version that the programs report.
package enum ProgramVersion {
    private static let commit = Mutex("unknown")

    /// Martlet's own version.
    package static let release = "0.1.0"

    /// Martlet's own version, that of the Kubernetes API it serves, and the Git commit of its sources.
    package static var text: String {
        "martlet \(Self.release) (Kubernetes v1.36, commit \(Self.commit.withLock { $0 }))"
    }

    /// Sets the commit, which only the program's own target knows. It does so before anything else.
    package static func record(commit: String) { Self.commit.withLock { $0 = commit } }
}
