package import KubernetesAPI
internal import Wire

/// The legacy per-container AppArmor annotations. Older clients write only these, and older nodes read only these.
package enum AppArmorAnnotation {
    static let prefix = "container.apparmor.security.beta.kubernetes.io/"
    package static let deprecation = #"deprecated since v1.30; use the "appArmorProfile" field instead"#

    /// Synchronizes the AppArmor annotations and fields of a new pod.
    /// - Returns: the annotations that specified a profile which no field did.
    package static func align(_ pod: inout CoreV1.Pod) -> [String] {
        guard pod.spec.os?.name != .windows else { return [] }
        let common = pod.spec.securityContext?.appArmorProfile
        var annotations = pod.metadata.annotations
        var lonely: [String] = []
        func align(_ containers: inout [CoreV1.Container]) {
            for index in containers.indices {
                let key = Self.prefix + containers[index].name
                let own = containers[index].securityContext?.appArmorProfile
                guard let annotation = annotations[key] else {
                    if let text = (own ?? common).flatMap(Self.text) { annotations[key] = text }
                    continue
                }
                guard own == nil else { continue }
                let profile = Self.profile(annotation)
                if let profile, profile == common { continue }
                lonely.append(key)
                guard let profile else { continue }
                var context = containers[index].securityContext ?? CoreV1.SecurityContext()
                context.appArmorProfile = profile
                containers[index].securityContext = context
            }
        }
        align(&pod.spec.initContainers)
        align(&pod.spec.containers)
        if annotations != pod.metadata.annotations { pod.metadata.annotations = annotations }
        return lonely
    }

    /// The annotation value for an AppArmor profile field; nil if the field is invalid.
    static func text(_ profile: CoreV1.AppArmorProfile) -> String? {
        switch profile.type {
        case .unconfined: "unconfined"
        case .runtimeDefault: "runtime/default"
        case .localhost: profile.localhostProfile.map { "localhost/\($0)" }
        default: nil
        }
    }

    /// Parses an annotation value; nil if it is not a valid profile.
    private static func profile(_ text: String) -> CoreV1.AppArmorProfile? {
        var profile = CoreV1.AppArmorProfile()
        switch text {
        case "unconfined": profile.type = .unconfined
        case "runtime/default": profile.type = .runtimeDefault
        case _ where text.hasPrefix("localhost/"):
            profile.type = .localhost
            profile.localhostProfile = String(text.dropFirst("localhost/".count))
        default: return nil
        }
        return SecurityProfileRules.errors(profile, FieldPath()).isEmpty ? profile : nil
    }
}
