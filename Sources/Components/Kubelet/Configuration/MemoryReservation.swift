/// The protection that pods' memory requests give against the kernel's reclaim (KEP-2570).
package enum MemoryReservation: String, CaseIterable, Sendable {
    case none = "None"
    /// The request of a Guaranteed pod is never reclaimed, and that of a Burstable pod only as a last resort.
    case tiered = "TieredReservation"
}
