internal import KubernetesAPI
internal import Wire

/// The API approval annotation, which CRDs in Kubernetes' own groups must have (KEP-2337).
enum APIApproval: Equatable {
    case approved(url: String)
    case unapproved(reason: String)
    case invalid(String)
    case missing

    private static let annotation = "api-approved.kubernetes.io"

    /// Reads a CRD's approval annotation; nil if its group is not protected.
    init?(_ definition: APIExtensionsV1.CustomResourceDefinition) {
        let group = definition.spec.group
        guard ["k8s.io", "kubernetes.io"].contains(where: { group == $0 || group.hasSuffix("." + $0) }) else {
            return nil
        }
        switch definition.metadata.annotations[Self.annotation] ?? "" {
        case "": self = .missing
        case let text where text.hasPrefix("unapproved"): self = .unapproved(reason: text)
        case let text where text.contains("://"): self = .approved(url: text)
        case let text: self = .invalid(text)
        }
    }

    /// The condition `KubernetesAPIApprovalPolicyConformant`.
    var condition: (status: MetaV1.ConditionStatus, reason: String, message: String) {
        let rule = "protected groups must have approval annotation \"\(Self.annotation)\""
        let source = ", see https://github.com/kubernetes/enhancements/pull/1111"
        return switch self {
        case .approved(let url): (.true, "ApprovedAnnotation", "approved in \(url)")
        case .unapproved(let reason): (.false, "UnapprovedAnnotation", "not approved: \(GoSyntax.quoted(reason))")
        case .invalid:
            (
                .false, "InvalidAnnotation",
                rule + #" with either a URL or a reason starting with "unapproved""# + source
            )
        case .missing: (.false, "MissingAnnotation", rule + source)
        }
    }

    var errors: [FieldError] {
        let path = FieldPath("metadata.annotations").key(Self.annotation)
        return switch self {
        case .approved, .unapproved: []
        case .invalid(let text): [.invalid(path, text, self.condition.message)]
        case .missing: [.required(path, self.condition.message)]
        }
    }
}
