internal import Identity
internal import Linux

/// The flags with which `init` or `join` set this node up, one `--name=value` a line. `martlet up` reads them before
/// its own, so that it starts the same node after a reboot.
struct SavedFlags {
    let path: String

    init(dataDirectory: String) { self.path = "\(dataDirectory)/node-flags" }

    /// The saved arguments; none on a machine that neither command has set up.
    func arguments() throws -> [String] {
        guard Files.exists(self.path) else { return [] }
        return try (KeyFile.read(self.path) ?? "").split(separator: "\n").map(String.init)
    }

    static func arguments(_ flags: [String: String]) -> [String] {
        flags.filter { !$0.value.isEmpty }.map { "\($0.key)=\($0.value)" }.sorted()
    }

    func write(_ flags: [String: String]) throws {
        try KeyFile.write(Self.arguments(flags).map { $0 + "\n" }.joined(), to: self.path, mode: 0o600)
    }

    func remove() throws { try Files.remove(self.path) }
}
