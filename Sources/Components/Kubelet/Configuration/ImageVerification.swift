/// The images on a node that a pod may use only if it could have pulled them (KEP-2535).
package enum ImageVerification: String, CaseIterable, Sendable {
    /// None.
    case never = "NeverVerify"
    /// Those that the kubelet has pulled.
    case pulled = "NeverVerifyPreloadedImages"
    /// All, except for the listed ones that came by other means.
    case unlisted = "NeverVerifyAllowlistedImages"
    /// All.
    case always = "AlwaysVerify"
}
