package import CEL

extension CELEnvironment {
    /// The base environment, with the libraries that Kubernetes 1.32 offers everywhere. Each use adds its variables.
    package static let kubernetes = CELEnvironment(libraries: [CELQuantity.library, CELFormat.library])
}
