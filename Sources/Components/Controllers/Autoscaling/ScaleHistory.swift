internal import Core
internal import KubernetesAPI

/// The recent recommendations and rescalings of one autoscaler, by which it stabilizes and limits the next. Pure.
struct ScaleHistory: Sendable {
    /// A condition's reason and message.
    struct Verdict: Hashable, Sendable {
        var reason: String
        var message: String
    }

    /// A recommendation after stabilization and limits.
    struct Outcome: Hashable, Sendable {
        var replicas: Int
        /// The reason and message of the AbleToScale condition.
        var stabilization: Verdict
        /// The reason and message of the ScalingLimited condition; nil if no limit applies.
        var limit: Verdict?
    }

    /// `--horizontal-pod-autoscaler-downscale-stabilization`.
    private static let downscaleWindow: Int32 = 300
    /// The API allows no longer window, and no longer period.
    private static let ageMax = Duration.seconds(3600)

    private var recommendations: [(at: Instant, replicas: Int)] = []
    private var changes: [(at: Instant, replicas: Int)] = []

    /// The current size counts as a recommendation, so that a restart of the controller scales nothing down.
    init(replicas: Int, now: Instant) { self.recommendations = [(now, replicas)] }

    mutating func didRescale(by replicas: Int, now: Instant) { self.changes.append((now, replicas)) }

    /// Notes a recommendation, and returns the size to go to now.
    mutating func admit(
        _ recommended: Int,
        current: Int,
        spec: AutoscalingV2.HorizontalPodAutoscalerSpec,
        now: Instant
    ) -> Outcome {
        // Entries in the future were recorded before the clock was set back.
        self.recommendations.removeAll { $0.at > now || now - $0.at > Self.ageMax }
        self.changes.removeAll { $0.at > now || now - $0.at > Self.ageMax }
        self.recommendations.append((now, recommended))
        let highest = self.recent(spec.behavior?.scaleDown?.stabilizationWindowSeconds ?? Self.downscaleWindow, now)
            .max()
        let lowest = self.recent(spec.behavior?.scaleUp?.stabilizationWindowSeconds ?? 0, now).min()
        var stable = highest ?? recommended
        if spec.behavior != nil { stable = min(max(current, lowest ?? recommended), stable) }
        let (replicas, limit) = self.limited(stable, current: current, spec: spec, now: now)
        let stabilization: Verdict =
            stable == recommended ? .ready : spec.behavior != nil && recommended >= current ? .heldDown : .heldUp
        return Outcome(replicas: replicas, stabilization: stabilization, limit: limit)
    }

    private func recent(_ windowSeconds: Int32, _ now: Instant) -> [Int] {
        self.recommendations.dropLast().filter { now - $0.at < .seconds(windowSeconds) }.map(\.replicas)
            + self.recommendations.suffix(1).map(\.replicas)
    }

    private func limited(
        _ wanted: Int,
        current: Int,
        spec: AutoscalingV2.HorizontalPodAutoscalerSpec,
        now: Instant
    ) -> (replicas: Int, limit: Verdict?) {
        let least = Int(spec.minReplicas ?? 1)
        let most = Int(spec.maxReplicas)
        var floor = 0
        var ceiling = max(2 * current, 4)
        if let behavior = spec.behavior {
            floor = min(current, self.reach(behavior.scaleDown, from: current, direction: -1, now: now))
            ceiling = max(current, self.reach(behavior.scaleUp, from: current, direction: 1, now: now))
        }
        if wanted < max(floor, least) { return floor > least ? (floor, .scaleDownLimit) : (least, .tooFew) }
        if wanted > min(ceiling, most) { return ceiling < most ? (ceiling, .scaleUpLimit) : (most, .tooMany) }
        return (wanted, nil)
    }

    /// The farthest size that the policies of one direction (1 or -1) allow.
    private func reach(_ rules: AutoscalingV2.HPAScalingRules?, from current: Int, direction: Int, now: Instant) -> Int
    {
        guard let rules, rules.selectPolicy != .disabled else { return current }
        let sizes = rules.policies.map { policy in
            let period = self.changes.filter { now - $0.at < .seconds(policy.periodSeconds) }
            let start = current - period.map(\.replicas).reduce(0, +)
            guard policy.type == .percent else { return start + direction * Int(policy.value) }
            let size = Double(start) * (1 + Double(direction) * Double(policy.value) / 100)
            return Int(replicas: direction > 0 ? size.rounded(.up) : size)
        }
        return ((direction > 0) == (rules.selectPolicy != .min) ? sizes.max() : sizes.min()) ?? current
    }
}

extension ScaleHistory.Verdict {
    static let withinRange = Self(
        reason: "DesiredWithinRange",
        message: "the desired count is within the acceptable range"
    )
    fileprivate static let ready = Self(reason: "ReadyForNewScale", message: "recommended size matches current size")
    fileprivate static let heldUp = Self(
        reason: "ScaleDownStabilized",
        message: "recent recommendations were higher than current one, applying the highest recent recommendation"
    )
    fileprivate static let heldDown = Self(
        reason: "ScaleUpStabilized",
        message: "recent recommendations were lower than current one, applying the lowest recent recommendation"
    )
    fileprivate static let tooFew = Self(
        reason: "TooFewReplicas",
        message: "the desired replica count is less than the minimum replica count"
    )
    fileprivate static let tooMany = Self(
        reason: "TooManyReplicas",
        message: "the desired replica count is more than the maximum replica count"
    )
    fileprivate static let scaleUpLimit = Self(
        reason: "ScaleUpLimit",
        message: "the desired replica count is increasing faster than the maximum scale rate"
    )
    fileprivate static let scaleDownLimit = Self(
        reason: "ScaleDownLimit",
        message: "the desired replica count is decreasing faster than the maximum scale rate"
    )
}

extension Int {
    /// The whole part of a number of replicas or percent, within what the API can hold; 0 for one that is no number.
    init(replicas: Double) { self = Int(Swift.max(0, replicas.saturated(to: Int32.self))) }
}
