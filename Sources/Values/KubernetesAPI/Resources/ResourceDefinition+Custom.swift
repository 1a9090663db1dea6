extension ResourceDefinition {
    private static let verbs: [Verb] = [.delete, .deletecollection, .get, .list, .patch, .create, .update, .watch]
    private static let terminatingVerbs: [Verb] = [.delete, .deletecollection, .get, .list, .watch]

    /// The verbs listed in discovery; for a terminating CRD, only those that create nothing.
    package var discoveredVerbs: [Verb] {
        self.isTerminating ? Self.terminatingVerbs : self.verbs
    }

    /// Creates the resource that one version of a CRD defines.
    package init(
        definition: APIExtensionsV1.CustomResourceDefinition,
        version: APIExtensionsV1.CustomResourceDefinitionVersion,
        custom: any CustomFields
    ) {
        let names = definition.status.acceptedNames
        let kind = GroupVersionKind(group: definition.spec.group, version: version.name, kind: names.kind)
        var subresources: [SubresourceDefinition] = []
        if custom.hasStatus {
            subresources.append(SubresourceDefinition(name: "status", kind: kind, verbs: [.get, .patch, .update]))
        }
        if version.subresources?.scale != nil {
            let scale = GroupVersionKind(group: "autoscaling", version: "v1", kind: "Scale")
            subresources.append(SubresourceDefinition(name: "scale", kind: scale, verbs: [.get, .patch, .update]))
        }
        var strategy = ResourceStrategy()
        strategy.allowsUnconditionalUpdate = false
        strategy.initialGeneration = 1
        self.init(
            group: definition.spec.group,
            version: version.name,
            kind: names.kind,
            listKind: names.listKind,
            plural: names.plural,
            singular: names.singular,
            shortNames: names.shortNames,
            categories: names.categories,
            isNamespaced: definition.spec.scope == .namespaced,
            verbs: Self.verbs,
            subresources: subresources,
            storagePrefix: "/registry/\(definition.spec.group)/\(names.plural)",
            storageVersion: "\(definition.spec.group)/\(custom.storageVersion)",
            storageVersionHash: "",
            isStoredAsJSON: true,
            strategy: strategy,
            schema: Unstructured.Object.schema,
            listSchema: Unstructured.ObjectList.schema,
            customFields: AnyCustomFields(base: custom),
            isTerminating: definition.metadata.deletionTimestamp != nil
        )
    }

    /// An empty object of the kind.
    package var emptyObject: Message {
        var message = Message(self.schema)
        guard self.customFields != nil else { return message }
        message[FieldNumber.Object.apiVersion] = .string(self.apiVersion)
        message[FieldNumber.Object.kind] = .string(self.kind)
        return message
    }

    /// An empty list of the kind; nil where it cannot be listed.
    package var emptyList: Message? {
        guard let schema = self.listSchema else { return nil }
        var message = Message(schema)
        guard self.customFields != nil else { return message }
        message[FieldNumber.ObjectList.apiVersion] = .string(self.apiVersion)
        message[FieldNumber.ObjectList.kind] = .string(self.listKind)
        return message
    }
}

extension APIExtensionsV1.CustomResourceDefinition {
    /// True if the condition has the status `True`.
    package func isTrue(_ condition: APIExtensionsV1.CustomResourceDefinitionConditionType) -> Bool {
        self.status.conditions.contains { $0.type == condition && $0.status == .true }
    }
}
