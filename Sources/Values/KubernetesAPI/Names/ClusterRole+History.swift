extension RBACV1.ClusterRole {
    /// The name of the role that grants the right to read the past.
    package static let historyName = "martlet:history"
}
