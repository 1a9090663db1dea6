extension CoreV1.PodStatus {
    /// Returns the condition of a type; nil if the pod has none.
    package func condition(_ type: CoreV1.PodConditionType) -> CoreV1.PodCondition? {
        self.conditions.first { $0.type == type }
    }
}
