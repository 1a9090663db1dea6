internal import KubernetesAPI

/// The name format that each kind requires.
enum NameForms {
    /// The rule for names of a kind; most are subdomains.
    static func rule(of kind: GroupKind) -> (String) -> [String] {
        switch kind.description {
        case "Namespace", "Service", "StatefulSet.apps": NameRules.dnsLabel
        case "IPAddress.networking.k8s.io": ServiceCIDRRules.addressName
        case "Role.rbac.authorization.k8s.io", "ClusterRole.rbac.authorization.k8s.io",
            "RoleBinding.rbac.authorization.k8s.io", "ClusterRoleBinding.rbac.authorization.k8s.io",
            "APIService.apiregistration.k8s.io", "CertificateSigningRequest.certificates.k8s.io", "Event",
            "PodDisruptionBudget.policy", "ClusterTrustBundle.certificates.k8s.io":
            NameRules.pathSegment
        default: NameRules.dnsSubdomain
        }
    }

    /// Turns a `generateName` prefix into a name for validation, because a prefix may end in a dash but a name may not.
    static func maskingTrailingDash(_ prefix: String) -> String {
        prefix.count > 1 && prefix.hasSuffix("-") ? prefix.dropLast(2) + "a" : prefix
    }
}
