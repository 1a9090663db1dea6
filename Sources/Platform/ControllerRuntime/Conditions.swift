extension [MetaV1.Condition] {
    /// The condition of a type, such as `Ready`, or nil if there is none.
    public subscript(type type: String) -> MetaV1.Condition? { self.first { $0.type == type } }

    /// Adds or updates a status condition. Its transition time changes only if its status does, so that reconciling an
    /// unchanged object leaves its status unchanged.
    ///
    /// - Parameters:
    ///   - type: The condition's type, such as `Ready`.
    ///   - isTrue: The condition's status, or nil for `Unknown`.
    ///   - reason: The cause in one CamelCase word, for programs.
    ///   - message: The cause in a sentence, for people.
    ///   - observedGeneration: The `metadata.generation` of the object that was judged.
    ///   - now: The current time.
    public mutating func set(
        _ type: String,
        to isTrue: Bool?,
        reason: String,
        message: String = "",
        observedGeneration: Int64 = 0,
        now: Instant
    ) {
        let status: MetaV1.ConditionStatus = isTrue.map { $0 ? .true : .false } ?? .unknown
        var condition = self[type: type] ?? MetaV1.Condition { $0.type = type }
        if condition.status != status { condition.lastTransitionTime = MetaV1.Time(now) }
        condition.status = status
        condition.reason = reason
        condition.message = message
        condition.observedGeneration = observedGeneration
        guard let place = self.firstIndex(where: { $0.type == type }) else { return self.append(condition) }
        self[place] = condition
    }
}
