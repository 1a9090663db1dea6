import Foundation

/// The shell scripts in `Scripts`, which has a folder for each suite.
///
/// A script is a fragment: tests put several of them together and hand them to `IsolatedMachine.run`, which defines the
/// variables and functions that they all use.
enum ShellScript {
    private static let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Scripts")

    /// Returns the text of `Scripts/NAME.sh`. For a file that cannot be read, it returns a script that fails.
    static func text(_ name: String) -> String {
        let text = try? String(contentsOf: Self.folder.appending(path: "\(name).sh"), encoding: .utf8)
        return text ?? "echo 'cannot read the script \(name)'; exit 1\n"
    }
}
