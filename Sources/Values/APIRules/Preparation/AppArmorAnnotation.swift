package import KubernetesAPI
internal import Wire

/// The legacy per-container AppArmor annotations, which older clients write instead of the fields.
package enum AppArmorAnnotation {
    static let prefix = "container.apparmor.security.beta.kubernetes.io/"
    package static let deprecation = #"deprecated since v1.30; use the "appArmorProfile" field instead"#

    /// Copies the AppArmor annotations of a new pod to the fields of its containers.
    /// - Returns: the annotations that specified a profile which no field did.
    package static func align(_ pod: inout CoreV1.Pod) -> [String] {
        guard pod.spec.os?.name != .windows else { return [] }
        let common = pod.spec.securityContext?.appArmorProfile
        let annotations = pod.metadata.annotations
        var lonely: [String] = []
        func align(_ containers: inout [CoreV1.Container]) {
            for index in containers.indices {
                let key = Self.prefix + containers[index].name
                let own = containers[index].securityContext?.appArmorProfile
                guard own == nil, let annotation = annotations[key] else { continue }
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
