internal import KubernetesAPI

/// The webhooks or policies of one plugin that are in force from files.
struct ManifestRules<Rule: Sendable>: Sendable {
    private let fromFiles = Replaceable<[Rule]>([])

    var inForce: [Rule] { self.fromFiles.value }

    func replace(by rules: [Rule]) { self.fromFiles.replace(by: rules) }

    /// Returns all that may see a write to a resource: those from files, and then those from the API. The latter see no
    /// write that configures admission, since they must never be able to block their own removal.
    func all(for definition: ResourceDefinition, fromAPI: @autoclosure () -> [Rule]) -> [Rule] {
        self.inForce + (definition.configuresAdmission ? [] : fromAPI())
    }
}

extension ResourceDefinition {
    /// True for webhook configurations, policies and bindings.
    var configuresAdmission: Bool { self.group == "admissionregistration.k8s.io" }
}
