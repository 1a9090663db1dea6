internal import Synchronization

/// Fits the `martlet` commands that messages suggest to a named cluster. As they are written, they would act on the
/// machine's own cluster.
package struct SuggestedCommands: Sendable {
    /// The subcommands that work only on the machine's own node.
    package static let machineOnly = [
        "init", "install", "join", "leave", "migrate", "move-store", "recover", "token", "uninstall",
    ]
    /// Those, and the subcommands that are about no existing cluster or name theirs.
    private static let unaffected = Self.machineOnly + ["cluster", "envtest", "mctl", "snapshot"]
    private static let chosen = Mutex(SuggestedCommands(cluster: nil))

    /// The form for the cluster that this process works on. `Console`, `BootstrapError` and `RemedyStep` apply it.
    package static var current: SuggestedCommands {
        get { Self.chosen.withLock { $0 } }
        set { Self.chosen.withLock { $0 = newValue } }
    }

    private let cluster: String?

    /// - Parameter cluster: the cluster's name; nil to leave all commands as they are.
    package init(cluster: String?) { self.cluster = cluster }

    /// Returns a text in which each command between backticks is fitted.
    func fitted(text: String) -> String {
        guard self.cluster != nil else { return text }
        let pieces = text.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
        return pieces.enumerated().map { $0.isMultiple(of: 2) ? $1 : self.fitted(command: $1) }.joined(separator: "`")
    }

    /// Returns the command that has the same effect on the named cluster. One that is fitted already stays.
    package func fitted(command: String) -> String {
        var words = command.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
        let own = words.prefix { $0 != "--" }
        // A command with a data directory is to be run on a local node.
        guard let cluster = self.cluster, own.count > 1, own[0] == "martlet", !Self.unaffected.contains(own[1]),
            !own.contains("--cluster"), !own.contains("--data-dir")
        else { return command }
        switch own[1] {
        case "reset": words = ["martlet", "cluster", "delete", cluster]
        case "up" where own.dropFirst(2).allSatisfy(["--detach", "--publish"].contains):
            words = ["martlet", "cluster", "start", cluster] + own.dropFirst(2).filter { $0 != "--detach" }
        // The flag must come neither between another and its value, nor into a quoted path.
        default:
            words.insert(
                contentsOf: ["--cluster", cluster],
                at: own.prefix { !$0.hasPrefix("-") && !$0.hasPrefix("'") }.count
            )
        }
        return words.joined(separator: " ")
    }
}
