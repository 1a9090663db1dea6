internal import Synchronization

/// The version that the programs report.
package enum ProgramVersion {
    private static let commit = Mutex("unknown")

    /// Martlet's own version.
    package static let release = "0.1.0"

    /// The version of what a node keeps in its files and its store. Raise it when an earlier program would misread
    /// those: no node is then taken back to such a program.
    package static let dataFormat = 2

    /// Martlet's own version, that of the Kubernetes API it serves, its data format, and the Git commit of its sources.
    package static var text: String {
        let commit = Self.commit.withLock { $0 }
        return "martlet \(Self.release) (Kubernetes v1.37, data format \(Self.dataFormat), commit \(commit))"
    }

    /// Returns the data format in the `text` of a program; 0 for one from before there were any.
    package static func dataFormat(in text: String) -> Int {
        text.firstRange(of: "data format ").flatMap { Int(text[$0.upperBound...].prefix(while: \.isNumber)) } ?? 0
    }

    /// Sets the commit, which only the program's own target knows. It does so before anything else.
    package static func record(commit: String) { Self.commit.withLock { $0 = commit } }
}
