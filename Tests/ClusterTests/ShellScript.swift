import Foundation

/// The shell scripts in `Scripts`, which has a folder for each suite.
///
/// A script is a fragment: tests put several of them together and hand them to `IsolatedMachine.run`, which defines the
/// variables and functions that they all use.
enum ShellScript {
    private static let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Scripts")

    /// The line that loads the functions for clusters of `martlet up --nodes`.
    static let localCluster = ". \(Self.folder.deletingLastPathComponent().path)/MultiNode/local-cluster.sh\n"

    /// Returns the text of `Scripts/NAME.sh`. For a file that cannot be read, it returns a script that fails.
    /// - Parameter variables: the shell variables to set first. Their values must not contain single quotes.
    static func text(_ name: String, variables: [String: String] = [:]) -> String {
        let text = try? String(contentsOf: Self.folder.appending(path: "\(name).sh"), encoding: .utf8)
        let assignments = variables.map { "\($0.key)='\($0.value)'\n" }.sorted().joined()
        return assignments + (text ?? "echo 'cannot read the script \(name)'; exit 1\n")
    }
}
