package import Core

/// The times before which a pending claim may come from a backup. Its volume may then have been made since, on any
/// node, and its pods must not get an empty one.
package struct ProvisioningDoubt: Sendable {
    /// The start of the controllers. The Ready nodes are asked for the volume of an older claim.
    let started: Instant
    /// The time of the last restore on this control plane, if any. An older claim also waits for the nodes that are
    /// down. No other may, since the controllers also start anew when a node has failed.
    let restored: Instant?

    package init(started: Instant, restored: Instant? = nil) {
        self.started = started
        self.restored = restored
    }
}
