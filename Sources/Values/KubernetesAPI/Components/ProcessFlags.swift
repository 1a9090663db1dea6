internal import Synchronization

/// The flags that a process has been given, without their secrets, as `/flagz` shows them.
package struct ProcessFlags: Sendable {
    private static let own = Mutex(ProcessFlags(arguments: CommandLine.arguments))

    /// The flags of this process: its command line, unless it has settings from other sources and says so here.
    package static var current: ProcessFlags {
        get { Self.own.withLock { $0 } }
        set { Self.own.withLock { $0 = newValue } }
    }

    /// The values by name, without the dashes. Those of a repeated flag are joined by commas.
    package private(set) var values: [String: String] = [:]

    /// Reads `--name=value`, `--name value` and `--name`, which means true.
    package init(arguments: [String]) {
        var rest = arguments[...]
        while let word = rest.popFirst() {
            guard word.hasPrefix("--") else { continue }
            let parts = word.dropFirst(2).split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let name = String(parts[0])
            var value = parts.count == 2 ? String(parts[1]) : "true"
            if parts.count == 1, rest.first?.hasPrefix("--") == false { value = rest.removeFirst() }
            // A URL may hold a password.
            let isSecret = name.hasSuffix("token") || name == "certificate-key" || value.contains("@")
            if isSecret { value = "CLASSIFIED" }
            self.values[name] = self.values[name].map { "\($0),\(value)" } ?? value
        }
    }
}
