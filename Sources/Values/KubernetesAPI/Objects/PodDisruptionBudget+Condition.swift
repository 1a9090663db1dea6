extension PolicyV1.PodDisruptionBudgetStatus {
    /// The type of the condition that says whether pods may be evicted.
    package static let disruptionAllowed = "DisruptionAllowed"

    /// Updates the `DisruptionAllowed` condition from `disruptionsAllowed`.
    package mutating func updateCondition(now: Instant) {
        let isAllowed = self.disruptionsAllowed > 0
        self.setCondition(isAllowed, reason: isAllowed ? "SufficientPods" : "InsufficientPods", now: now)
    }

    /// Sets the `DisruptionAllowed` condition. Its transition time changes only if its status does.
    package mutating func setCondition(_ isAllowed: Bool, reason: String, _ message: String = "", now: Instant) {
        var conditions = self.conditions
        let place = conditions.firstIndex { $0.type == Self.disruptionAllowed }
        var condition = place.map { conditions[$0] } ?? MetaV1.Condition { $0.type = Self.disruptionAllowed }
        let value: MetaV1.ConditionStatus = isAllowed ? .true : .false
        if condition.status != value { condition.lastTransitionTime = MetaV1.Time(now) }
        condition.status = value
        condition.observedGeneration = self.observedGeneration
        condition.reason = reason
        condition.message = message
        if let place { conditions[place] = condition } else { conditions.append(condition) }
        self.conditions = conditions
    }
}
