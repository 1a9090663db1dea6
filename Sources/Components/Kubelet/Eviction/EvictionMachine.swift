internal import Core
internal import KubernetesAPI

/// Decides when the node is under pressure and when pods must be evicted. Pure: its inputs are usage and the time.
///
/// Transitions of a threshold: unmet → met (its node condition is set) → met for its grace period (pods are evicted) →
/// unmet, once the minimum reclaim beyond the threshold is free. A condition stays set for the transition period, so
/// that it does not flap.
struct EvictionMachine: Sendable {
    /// A threshold that has been met long enough.
    struct Shortage: Hashable, Sendable {
        let threshold: EvictionThreshold
        let reading: NodeUsage.Reading

        var resource: String { self.threshold.signal.resource }

        /// The threshold's amount as messages show it.
        var thresholdQuantity: Quantity {
            if case .amount(let quantity) = self.threshold.value { return quantity }
            return self.quantity(self.threshold.value.units(of: self.reading.capacity))
        }

        /// The available amount, as shown in messages.
        var availableQuantity: Quantity { self.quantity(self.reading.available) }

        private func quantity(_ units: Int64) -> Quantity {
            Quantity(units, format: self.threshold.signal.isBytes ? .binarySI : .decimalSI)
        }
    }

    private let thresholds: [EvictionThreshold]
    private let transitionPeriod: Duration
    /// The time since which each threshold has been met.
    private var metSince: [EvictionThreshold: Instant] = [:]
    private var pressureSeenAt: [NodePressure: Instant] = [:]

    init(thresholds: [EvictionThreshold], transitionPeriod: Duration) {
        self.thresholds = thresholds
        self.transitionPeriod = transitionPeriod
    }

    /// The pressure conditions that the node should report.
    private(set) var pressures: Set<NodePressure> = []

    /// Updates the state from the node's current usage.
    /// - Returns: the shortage to relieve first (hard thresholds before soft ones, then memory before other resources);
    ///   nil if there is none.
    mutating func observe(_ usage: NodeUsage, now: Instant) -> Shortage? {
        var shortages: [Shortage] = []
        for threshold in self.thresholds {
            guard let reading = usage.readings[threshold.signal] else { continue }
            // A threshold that was met stays met until the minimum reclaim is free as well.
            guard threshold.isMet(by: reading, withReclaim: self.metSince[threshold] != nil) else {
                self.metSince[threshold] = nil
                continue
            }
            let since = self.metSince[threshold] ?? now
            self.metSince[threshold] = since
            self.pressureSeenAt[threshold.signal.pressure] = now
            if now - since >= threshold.grace { shortages.append(Shortage(threshold: threshold, reading: reading)) }
        }
        self.pressures = Set(
            self.pressureSeenAt.filter { $0.value == now || now - $0.value < self.transitionPeriod }.keys
        )
        let memory = shortages.filter { $0.threshold.signal == .memoryAvailable }
        let ordered = memory + shortages.filter { $0.threshold.signal != .memoryAvailable }
        return ordered.first { $0.threshold.isHard } ?? ordered.first
    }
}
