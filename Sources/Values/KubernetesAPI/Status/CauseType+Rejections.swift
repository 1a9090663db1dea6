extension MetaV1.CauseType {
    /// A creation was refused because the namespace is being deleted.
    package static var namespaceTerminating: Self { Self(rawValue: "NamespaceTerminating") }
    /// An eviction was refused by a PodDisruptionBudget.
    package static var disruptionBudget: Self { Self(rawValue: "DisruptionBudget") }
}
