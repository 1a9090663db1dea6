/// The version that the programs report.
package enum ProductVersion {
    /// The Kubernetes version that every component reports, with the vendor after the plus sign.
    package static let kubernetes = "v1.37.3+martlet"

    /// The operating system and the architecture, by Go's names.
    package static let platform = "linux/" + Self.architecture

    #if arch(arm64)
        package static let architecture = "arm64"
    #else
        package static let architecture = "amd64"
    #endif
}
