internal import Linux

/// The privileges of a running process, as the kernel reports them in /proc/PID/status (proc(5)).
package struct ProcessPrivileges: Codable, Hashable, Sendable {
    private static let capabilityNames = [(UInt64(1) << 2, "CAP_DAC_READ_SEARCH"), (1 << 10, "CAP_NET_BIND_SERVICE")]

    var userID: UInt32
    /// The effective capabilities, with a bit for each.
    package var capabilities: UInt64
    var hasSeccompFilter: Bool

    /// Returns nil if the process has ended.
    init?(_ status: ProcessStatus) {
        guard let user = UInt32(status["Uid"]), let capabilities = status.capabilities("CapEff") else { return nil }
        self.userID = user
        self.capabilities = capabilities
        self.hasSeccompFilter = status["Seccomp"] == "2"
    }

    /// The privileges in words, for `martlet status`.
    package var summary: String {
        guard self.userID != 0 else { return "root" }
        let kept = Self.capabilityNames.filter { self.capabilities & $0.0 != 0 }.map(\.1)
        let filter = self.hasSeccompFilter ? "seccomp" : "no seccomp"
        return (["user \(self.userID)"] + (kept.isEmpty ? ["no capabilities"] : kept) + [filter]).joined(
            separator: ", "
        )
    }
}
