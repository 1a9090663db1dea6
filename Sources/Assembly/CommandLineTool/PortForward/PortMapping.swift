internal import ClientSession

/// A port of this machine and the port of the pod that it stands for.
struct PortMapping: Hashable, Sendable, CustomStringConvertible {
    /// The local port; 0 means any free port.
    var local: UInt16
    var remote: UInt16

    /// Reads `REMOTE`, `LOCAL:REMOTE` or `:REMOTE`.
    ///
    /// - Throws: `CommandError` in kubectl's words.
    init(_ text: String) throws {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard parts.count <= 2 else { throw CommandError("invalid port format '\(text)'") }
        let local = parts[0].isEmpty && parts.count == 2 ? "0" : parts[0]
        self.local = try Self.number(local, "local")
        self.remote = try Self.number(parts[parts.count - 1], "remote")
        guard self.remote > 0 else { throw CommandError("remote port must be > 0") }
    }

    private static func number(_ text: String, _ which: String) throws -> UInt16 {
        if let number = GoSyntax.port(text) { return number }
        throw CommandError("error parsing \(which) port '\(text)': \(GoSyntax.unsignedError(text))")
    }

    /// As kubectl lists ports: `{8080 80}`.
    var description: String { "{\(self.local) \(self.remote)}" }
}
