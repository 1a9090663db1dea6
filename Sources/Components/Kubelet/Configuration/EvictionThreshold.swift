internal import Core
package import KubernetesAPI
internal import Linux

/// A limit below which the node evicts pods: `memory.available<100Mi`.
package struct EvictionThreshold: Hashable, Sendable {
    /// An amount, or a share of the capacity.
    package enum Value: Hashable, Sendable {
        case amount(Quantity)
        /// 0.1 is 10 %.
        case share(Double)
        /// A share of at most `EvictionThreshold.defaultCapacityMax`. Only the defaults have this form.
        case limitedShare(Double)

        /// Returns the amount in whole units, for a resource of the given capacity.
        func units(of capacity: Int64) -> Int64 {
            switch self {
            case .amount(let quantity): quantity.value
            case .share(let share): Int64(Double(capacity) * share)
            case .limitedShare(let share): Int64(Double(min(capacity, EvictionThreshold.defaultCapacityMax)) * share)
            }
        }
    }

    /// The resource that may run out.
    package let signal: EvictionSignal
    package let value: Value
    /// The grace period for which the threshold must stay met; zero for a hard threshold.
    let grace: Duration
    /// The minimum reclaim: the amount to free beyond the threshold once it is met.
    let minReclaim: Value?

    var isHard: Bool { self.grace == .zero }

    /// Creates a threshold, which is a hard one unless it has a grace period.
    package init(signal: EvictionSignal, value: Value, grace: Duration = .zero, minReclaim: Value? = nil) {
        self.signal = signal
        self.value = value
        self.grace = grace
        self.minReclaim = minReclaim
    }

    /// Returns the thresholds with the default ones of all signals for which they have no hard one.
    package static func addingDefaults(to given: [EvictionThreshold]) -> [EvictionThreshold] {
        given + Self.defaults.filter { usual in !given.contains { $0.isHard && $0.signal == usual.signal } }
    }

    /// The disk size beyond which the default thresholds of eviction and image garbage collection grow no further. So
    /// pods are evicted with at most 10 GiB free.
    package static let defaultCapacityMax: Int64 = 200 << 30

    /// Kubernetes' 100Mi, which would be half of a small machine's memory.
    private static let defaultMemory = Quantity(Int64(MachineMemory.fit(100 << 20)), format: .binarySI)

    /// The default thresholds. For disk space they are lower than Kubernetes' 10 % and 15 %.
    package static let defaults: [EvictionThreshold] = [
        EvictionThreshold(signal: .imageFSAvailable, value: .limitedShare(0.05)),
        EvictionThreshold(signal: .imageFSInodesFree, value: .share(0.05)),
        EvictionThreshold(signal: .memoryAvailable, value: .amount(Self.defaultMemory)),
        EvictionThreshold(signal: .nodeFSAvailable, value: .limitedShare(0.05)),
        EvictionThreshold(signal: .nodeFSInodesFree, value: .share(0.05)),
    ]
}
