internal import Core
internal import Logging
internal import NodeConfiguration
internal import NodeState
internal import Supervision

/// Writes the spare copies of a running node's keys and settings again if they are lost or damaged. The loss would
/// otherwise go unnoticed until the copy is needed.
struct SpareFileReconciler {
    /// Each copy, with the text that it had when it was last sound.
    private var copies: [(file: CheckedFile, text: String?)]
    private let logger: Logger

    /// Reads the copies as they are now.
    init(_ options: ClusterOptions, logger: Logger) {
        let files = [
            SavedSettings(dataDirectory: options.dataDirectory).spare,
            ClusterLayout.spareKeys(of: ClusterLayout(options).pki),
            ClusterLayout(options).spareKubeconfig,
        ]
        self.copies = files.map { ($0, $0.text) }
        self.logger = logger
    }

    /// Looks at each copy once.
    mutating func pass() throws {
        for (index, (file, former)) in self.copies.enumerated() {
            if let text = file.text {
                self.copies[index].text = text
            } else if let former {
                try file.write(former)
                self.logger.warning("a lost or damaged copy was written again", metadata: [LogKey.path: "\(file.path)"])
            }
        }
    }
}
