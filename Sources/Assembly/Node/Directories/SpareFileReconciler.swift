internal import Core
internal import Logging
internal import NodeConfiguration
internal import NodeState
internal import StateFiles

/// Writes the spare copies of a running node's keys and settings again if they are lost or damaged. The loss would
/// otherwise go unnoticed until the copy is needed.
struct SpareFileReconciler {
    /// A copy, with the value that it had when it was last sound.
    private struct Copy<Value: StateValue> {
        let file: NodeStateFile<Value>
        private var value: Value?

        init(_ file: NodeStateFile<Value>) {
            self.file = file
            self.value = try? file.read()
        }

        mutating func keep(logger: Logger) throws {
            if let present = try? self.file.read() {
                self.value = present
            } else if let value {
                try self.file.write(value)
                logger.warning("a lost or damaged copy was written again", metadata: [LogKey.path: "\(self.file.path)"])
            }
        }
    }

    private var settings: Copy<NodeRecord>
    private var texts: [Copy<String>]
    private let logger: Logger

    /// Reads the copies as they are now.
    init(_ options: ClusterOptions, logger: Logger) {
        let layout = ClusterLayout(options)
        self.settings = Copy(layout.settings.spare)
        self.texts = [ClusterLayout.spareKeys(of: layout.pki), layout.spareKubeconfig].map(Copy.init)
        self.logger = logger
    }

    /// Looks at each copy once.
    mutating func pass() throws {
        try self.settings.keep(logger: self.logger)
        for index in self.texts.indices { try self.texts[index].keep(logger: self.logger) }
    }
}
