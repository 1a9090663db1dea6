internal import KubernetesAPI
internal import Wire

/// Validation of Nodes.
enum NodeRules {
    private static let effects: [CoreV1.TaintEffect] = [.noSchedule, .preferNoSchedule, .noExecute]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CoreV1.Node.self) { node in
            Self.taintErrors(node.spec.taints) + Self.amountErrors(node.status) + Self.swapErrors(node.status)
                + Self.featureErrors(node.status) + Self.networkErrors(node.spec.podCIDRs, "spec.podCIDRs")
        }
        table.onStatus(CoreV1.Node.self) { node, _ in Self.amountErrors(node.status) + Self.featureErrors(node.status) }
        table.onUpdate(CoreV1.Node.self) { node, old in
            var errors: [FieldError] = []
            if !old.spec.podCIDRs.isEmpty, node.spec.podCIDRs != old.spec.podCIDRs {
                errors.append(
                    .forbidden("spec.podCIDRs", "node updates may not change podCIDR except from \"\" to valid")
                )
            }
            if node.spec.externalID != old.spec.externalID {
                errors.append(.forbidden("spec.externalID", "may not be updated"))
            }
            if !old.spec.providerID.isEmpty, node.spec.providerID != old.spec.providerID {
                let change = node.spec.providerID.isEmpty ? "cleared" : "modified"
                errors.append(.invalid("spec.providerID", .null, "field cannot be \(change) once set"))
            }
            return errors
        }
    }

    private static func swapErrors(_ status: CoreV1.NodeStatus) -> [FieldError] {
        guard let bytes = status.nodeInfo.swap?.capacity, bytes <= 0 else { return [] }
        // Kubernetes reports the error under this path.
        return [.invalid("metadata.nodeSwapStatus.capacity", .integer(bytes), "must be greater than zero")]
    }

    private static func amountErrors(_ status: CoreV1.NodeStatus) -> [FieldError] {
        [("capacity", status.capacity), ("allocatable", status.allocatable)].flatMap { field, amounts in
            amounts.sorted { $0.key < $1.key }.flatMap { name, quantity in
                QuotaNames.errors(ofAmount: quantity.amount, of: name, FieldPath("status.\(field).\(name)"))
            }
        }
    }

    /// Validates `declaredFeatures`: sorted names such as `MyFeature/mySubFeature`, each of them once (KEP-5328).
    private static func featureErrors(_ status: CoreV1.NodeStatus) -> [FieldError] {
        let names = status.declaredFeatures
        var errors: [FieldError] = []
        for (index, name) in names.enumerated() {
            let place = FieldPath("status.declaredFeatures").index(index)
            if index > 0, name.utf8.elementsEqual(names[index - 1].utf8) {
                errors.append(.duplicate(place, .string(name)))
            } else if index > 0, name.utf8.lexicographicallyPrecedes(names[index - 1].utf8) {
                errors.append(.invalid(place, name, "list must be sorted alphabetically"))
            }
            guard let problem = Self.problem(withFeature: name) else { continue }
            errors.append(.invalid(place, name, "invalid feature name \(GoSyntax.quoted(name)): \(problem)"))
        }
        return errors
    }

    private static func problem(withFeature name: String) -> String? {
        guard name.utf8.count <= NameRules.subdomainMax else {
            return "must be no more than \(NameRules.subdomainMax) characters"
        }
        let words = name.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        let areValid = words.allSatisfy { word in
            word.first.map(NameRules.isDigit) == false && word.allSatisfy(NameRules.isAlphanumeric)
        }
        if areValid, name.utf8.first.map(NameRules.isLowerAlphanumeric) == false { return nil }
        return "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature "
            + "or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes"
    }

    private static func taintErrors(_ taints: [CoreV1.Taint]) -> [FieldError] {
        // Kubernetes reports taint errors under this path.
        let path: FieldPath = "metadata.taints"
        var seen: TextSet = []
        return taints.enumerated().flatMap { index, taint -> [FieldError] in
            let place = path.index(index)
            var errors = Check.name(taint.key, at: place.child("key"), rule: NameRules.qualifiedName)
            let messages = NameRules.labelValue(taint.value)
            if !messages.isEmpty {
                errors.append(.invalid(place.child("value"), taint.value, messages.joined(separator: ";")))
            }
            errors += Check.oneOf(taint.effect, supported: Self.effects, at: place.child("effect"))
            if !seen.insert("\(taint.key)/\(taint.effect)").inserted {
                var error = FieldError.duplicate(place, .structure(taint))
                error.detail = "taints must be unique by key and effect pair"
                errors.append(error)
            }
            return errors
        }
    }

    /// Validates a node's pod CIDRs: at most one per IP family.
    private static func networkErrors(_ networks: [String], _ path: FieldPath) -> [FieldError] {
        var errors = networks.enumerated().flatMap { Check.network($1, path.index($0)) }
        let families = Set(networks.map { $0.contains(":") })
        if networks.count > families.count {
            let detail = "may specify no more than one CIDR for each IP family"
            errors.append(.invalid(path, .list(networks), detail))
        }
        return errors
    }
}
