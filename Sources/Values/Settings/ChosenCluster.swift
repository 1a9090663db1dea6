internal import Synchronization

/// The named cluster that this process works on. A suggested command must name it, or it would act on the machine's
/// own cluster. State: `Mutex`.
package enum ChosenCluster {
    private static let chosen = Mutex<String?>(nil)

    /// The cluster's name; nil for the machine's own. The program sets it before it reads any settings.
    package static var name: String? {
        get { Self.chosen.withLock { $0 } }
        set { Self.chosen.withLock { $0 = newValue } }
    }

    /// Returns the command that forgets a saved setting, between backticks.
    static func unsetCommand(_ key: String? = nil) -> String {
        let words = ["martlet", "config", "unset", key, Self.name.map { "--cluster \($0)" }]
        return "`\(words.compactMap(\.self).joined(separator: " "))`"
    }
}
