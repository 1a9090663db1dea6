/// Exemptions from the Pod Security Standards.
struct PodSecurityExemptions: Hashable, Sendable {
    var usernames: TextSet = []
    /// The exempt RuntimeClass names.
    var runtimeClasses: TextSet = []
    var namespaces: TextSet = []
}
