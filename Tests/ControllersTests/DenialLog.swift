import Logging
import Synchronization

/// Collects what components were told that they have no right to do.
final class DenialLog: Sendable {
    private struct Handler: LogHandler {
        let denials: DenialLog
        var metadata: Logger.Metadata = [:]
        var logLevel = Logger.Level.debug

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { self.metadata[key] }
            set { self.metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            // `pods is forbidden: User "system:serviceaccount:kube-system:job-controller" cannot list resource "pods"`
            for case .string(let text) in (event.metadata ?? [:]).values where text.contains("\" cannot ") {
                self.denials.state.withLock { _ = $0.insert(text) }
            }
        }
    }

    private let state = Mutex<Set<String>>([])

    var all: [String] { self.state.withLock { $0.sorted() } }

    var logger: Logger { Logger(label: "test") { _ in Handler(denials: self) } }
}
