/// Exemptions from the Pod Security Standards.
struct PodSecurityExemptions: Hashable, Sendable {
    var usernames: TextSet = []
    /// Runtime classes of pods.
    var runtimeClasses: TextSet = []
    var namespaces: TextSet = []
}
