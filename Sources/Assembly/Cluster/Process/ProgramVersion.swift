/// The version that the programs report.
package enum ProgramVersion {
    /// Martlet's own version, and that of the Kubernetes API it serves.
    package static let text = "martlet 0.1.0 (Kubernetes v1.36)"
}
