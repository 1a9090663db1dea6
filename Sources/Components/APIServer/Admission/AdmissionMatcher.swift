internal import KubernetesAPI

/// Decides whether a webhook or policy applies to a write, and in which API version it sees the object.
struct AdmissionMatcher: Sendable {
    let stored: StoredObjects

    /// Returns the resource in the version that the rules name; nil if the write does not match.
    func match(_ criteria: AdmissionCriteria, _ attributes: AdmissionAttributes) async throws -> ResourceDefinition? {
        guard
            self.definition(
                matching: criteria.excluded,
                matchesEquivalents: criteria.matchesEquivalents,
                for: attributes
            ) == nil
        else { return nil }
        let isAny = criteria.rules.isEmpty && criteria.fitsWithoutRules
        let definition =
            isAny
            ? attributes.call.definition
            : self.definition(
                matching: criteria.rules,
                matchesEquivalents: criteria.matchesEquivalents,
                for: attributes
            )
        guard let definition, Self.selects(criteria.objectSelector, attributes) else { return nil }
        return try await self.selectsNamespace(criteria.namespaceSelector, attributes) ? definition : nil
    }

    private func definition(
        matching rules: [AdmissionCriteria.Rule],
        matchesEquivalents: Bool,
        for attributes: AdmissionAttributes
    ) -> ResourceDefinition? {
        guard !rules.isEmpty else { return nil }
        let own = attributes.call.definition
        if rules.contains(where: { Self.fits($0, definition: own, attributes: attributes) }) { return own }
        guard matchesEquivalents else { return nil }
        return self.stored.resources.resources.first { other in
            other.storagePrefix == own.storagePrefix && other.kind == own.kind && other.storagePrefix != nil
                && rules.contains { Self.fits($0, definition: other, attributes: attributes) }
        }
    }

    private static func fits(
        _ named: AdmissionCriteria.Rule,
        definition: ResourceDefinition,
        attributes: AdmissionAttributes
    ) -> Bool {
        func has(_ values: [String], _ value: String) -> Bool { values.contains("*") || values.contains(value) }
        let rule = named.rule
        guard rule.operations.contains(where: { $0 == .all || $0.rawValue == attributes.operation.rawValue }),
            has(rule.rule.apiGroups, definition.group),
            has(rule.rule.apiVersions, definition.version)
        else { return false }
        let isNamespaced = definition.isNamespaced
        switch rule.rule.scope ?? .all {
        case .namespaced where !isNamespaced: return false
        case .cluster where isNamespaced: return false
        default: break
        }
        let subresource = attributes.subresource
        let isResource = rule.rule.resources.contains { text in
            let parts = text.split(separator: "/", maxSplits: 1).map(String.init)
            guard let resource = parts.first, resource == "*" || resource == definition.plural else { return false }
            guard parts.count > 1 else { return subresource.isEmpty }
            return parts[1] == "*" || parts[1] == subresource
        }
        return isResource && (named.names.isEmpty || named.names.contains(attributes.name))
    }

    /// True if the selector matches the new or the old object.
    private static func selects(_ selector: MetaV1.LabelSelector?, _ attributes: AdmissionAttributes) -> Bool {
        guard let selector else { return true }
        guard let found = try? LabelSelector(selector) else { return false }
        // Connect options have no labels, so only an empty selector matches them.
        guard attributes.operation != .connect else { return found.isEverything }
        return [attributes.object, attributes.old].compactMap { $0 }.contains { found.matches($0.objectMeta.labels) }
    }

    private func selectsNamespace(
        _ selector: MetaV1.LabelSelector?,
        _ attributes: AdmissionAttributes
    ) async throws -> Bool {
        guard let selector else { return true }
        guard let found = try? LabelSelector(selector) else { return false }
        if let namespace = attributes.object.as(CoreV1.Namespace.self) {
            return found.matches(namespace.metadata.labels)
        }
        guard attributes.definition.isNamespaced, !found.isEverything else { return true }
        let name = attributes.namespace
        let namespace = try await self.stored.find(CoreV1.Namespace.self, name: name)
        return found.matches(namespace?.metadata.labels ?? [:])
    }
}
