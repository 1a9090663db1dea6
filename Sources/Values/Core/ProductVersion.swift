/// The version that the programs report.
package enum ProductVersion {
    /// The Kubernetes version that every component reports, with the vendor after the plus sign.
    package static let kubernetes = "v1.36.2+martlet"

    // The operating system and the architecture have Go's names.
    #if arch(arm64)
        package static let platform = "linux/arm64"
    #else
        package static let platform = "linux/amd64"
    #endif
}
