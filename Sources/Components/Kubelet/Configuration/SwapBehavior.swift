/// The use that containers may make of a node's swap space (KEP-2400).
package enum SwapBehavior: String, CaseIterable, Sendable {
    case none = "NoSwap"
    /// A container of a Burstable pod gets the share of the swap space that its request has of the memory.
    case limited = "LimitedSwap"
}
