/// Exemptions from the Pod Security Standards.
struct PodSecurityExemptions: Hashable, Sendable {
    var usernames: Set<String> = []
    /// Runtime classes of pods.
    var runtimeClasses: Set<String> = []
    var namespaces: Set<String> = []
}
