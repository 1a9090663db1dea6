extension CoreV1.PodCondition {
    /// Creates the `DisruptionTarget` condition of a pod that is ended for an external reason.
    package init(disruption reason: String, _ message: String, at moment: Instant) {
        self.init {
            $0.type = .disruptionTarget
            $0.status = .true
            $0.reason = reason
            $0.message = message
            $0.lastTransitionTime = MetaV1.Time(moment)
        }
    }
}
