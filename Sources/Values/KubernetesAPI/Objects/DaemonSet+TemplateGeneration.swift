extension AppsV1.DaemonSet {
    /// The annotation in which the API server counts the changes of the template, for old clients.
    package static let templateGenerationAnnotation = "deprecated.daemonset.template.generation"
}
