package import CEL

extension CELEnvironment {
    /// The base environment, with the libraries that Kubernetes offers everywhere. Each use adds its variables.
    package static let kubernetes = CELEnvironment(libraries: [
        CELQuantity.library, CELFormat.library, CELSemver.library,
    ])
}
