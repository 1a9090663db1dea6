internal import Linux

/// A process's OOM score adjustment: at -1000 it is never killed, at 1000 first.
enum OOMScore {
    /// The number of `CAP_SYS_RESOURCE`, which allows lowering a score.
    private static let capability = 24

    /// The lowest score this process may give; nil when it may give any. Without the capability the kernel refuses
    /// scores below one's own, and the OCI runtime would fail.
    static func lowest(status: ProcessStatus, own: Int?) -> Int? {
        guard let effective = status.capabilities("CapEff"), effective & (1 << Self.capability) == 0 else {
            return nil
        }
        return own ?? 0
    }

    /// Returns the lowest score that this process may set, from its files in `/proc/self`.
    static func lowest() -> Int? {
        // The capability counts only in the initial user namespace.
        guard UserNamespace.current == nil else { return OOMAdjustment.current ?? 0 }
        return Self.lowest(status: .current, own: OOMAdjustment.current)
    }
}
