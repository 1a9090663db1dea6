internal import KubernetesAPI

/// The resource names that ResourceQuotas and LimitRanges use.
enum QuotaNames {
    static let compute: TextSet = [
        "cpu", "memory", "ephemeral-storage", "requests.cpu", "requests.memory", "requests.ephemeral-storage",
        "limits.cpu", "limits.memory", "limits.ephemeral-storage",
    ]
    static let whole: TextSet = [
        "pods", "resourcequotas", "services", "replicationcontrollers", "secrets", "configmaps",
        "persistentvolumeclaims", "services.nodeports", "services.loadbalancers",
    ]
    private static let containers: TextSet = ["cpu", "memory", "ephemeral-storage"]
    private static let quotas = Self.compute.union(Self.whole).union(["requests.storage"])

    static func errors(_ name: String, _ path: FieldPath) -> [FieldError] {
        let errors = NameRules.qualifiedName(name).map { FieldError.invalid(path, name, $0) }
        guard errors.isEmpty, !name.contains("/") else { return errors }
        let isStandard = Self.quotas.contains(name) || name == "storage" || Self.isHugePages(name)
        return isStandard ? [] : [.invalid(path, name, "must be a standard resource type or fully qualified")]
    }

    static func quotaErrors(_ name: String, _ path: FieldPath) -> [FieldError] {
        let errors = Self.errors(name, path)
        guard !name.contains("/"), !Self.isQuota(name) else { return errors }
        return errors + [.invalid(path, name, "must be a standard resource for quota")]
    }

    static func containerErrors(_ name: String, _ path: FieldPath) -> [FieldError] {
        let errors = Self.errors(name, path)
        let isKnown = name.contains("/") || Self.containers.contains(name) || name.hasPrefix("hugepages-")
        return isKnown ? errors : errors + [.invalid(path, name, "must be a standard resource for containers")]
    }

    /// Checks that an amount is not negative, and is an integer for object counts and extended resources.
    static func errors(ofAmount amount: Quantity, of name: String, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = amount.sign < 0 ? [.invalid(path, amount.description, Check.nonNegative)] : []
        if Self.whole.contains(name) || Self.isExtended(name), Quantity(amount.value) != amount {
            errors.append(.invalid(path, amount.description, "must be an integer"))
        }
        return errors
    }

    /// An extended resource is one of a domain other than Kubernetes' own.
    static func isExtended(_ name: String) -> Bool {
        name.contains("/") && !name.contains("kubernetes.io/") && !name.hasPrefix("requests.")
    }

    static func isQuota(_ name: String) -> Bool { Self.quotas.contains(name) || Self.isHugePages(name) }

    private static func isHugePages(_ name: String) -> Bool {
        name.hasPrefix("hugepages-") || name.hasPrefix("requests.hugepages-")
    }
}
