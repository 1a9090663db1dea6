/// The version that the programs report.
package enum ProductVersion {
    /// The Kubernetes version that every component reports, with the vendor after the plus sign.
    package static let kubernetes = "v1.32.13+martlet"
}
