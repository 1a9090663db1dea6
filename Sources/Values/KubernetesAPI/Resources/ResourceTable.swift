/// The builder of the built-in resources, which are declared in `ResourceTable+BuiltIn.swift`.
///
/// The declarations run once, so nothing is inlined into them: that would only cost build time and code size.
final class ResourceTable {
    private(set) var groups: [APIGroupDefinition] = []
    private(set) var entries: [Entry] = []

    /// Declares a version of an API group.
    @inline(never)
    func group(_ name: String, version: String, priority: Int32, versionPriority: Int32 = 15, isPreferred: Bool = true)
    {
        self.groups.append(
            APIGroupDefinition(
                group: name,
                version: version,
                isPreferred: isPreferred,
                groupPriorityMinimum: priority,
                versionPriority: versionPriority
            )
        )
    }

    /// Declares a namespaced resource in the group and version of its kind.
    func namespaced(_ plural: String, _ kind: MessageSchema) -> Entry {
        self.add(plural, of: kind, isNamespaced: true)
    }

    /// Declares a cluster-scoped resource in the group and version of its kind.
    func clusterScoped(_ plural: String, _ kind: MessageSchema) -> Entry {
        self.add(plural, of: kind, isNamespaced: false)
    }

    @inline(never)
    private func add(_ plural: String, of schema: MessageSchema, isNamespaced: Bool) -> Entry {
        let kind = schema.declaredKind
        let list = GroupVersionKind(group: kind.group, version: kind.version, kind: kind.kind + "List")
        let definition = ResourceDefinition(
            group: kind.group,
            version: kind.version,
            kind: kind.kind,
            listKind: list.kind,
            plural: plural,
            singular: kind.kind.lowercased(),
            shortNames: [],
            categories: [],
            isNamespaced: isNamespaced,
            verbs: Verb.allCases,
            subresources: [],
            storagePrefix: nil,
            storageVersion: kind.apiVersion,
            storageVersionHash: "",
            isStoredAsJSON: false,
            strategy: ResourceStrategy(),
            schema: schema,
            listSchema: ResourceRegistry.schema(of: list)
        )
        let entry = Entry(definition)
        self.entries.append(entry)
        return entry
    }
}

extension ResourceTable {
    /// A resource's registration. It starts with all verbs, and without storage, generation or subresources.
    ///
    /// Field paths are JSON names separated by dots; `DeclaredPathTests` checks them against the schema.
    final class Entry {
        private(set) var definition: ResourceDefinition

        fileprivate init(_ definition: ResourceDefinition) {
            self.definition = definition
        }

        /// The short names: `deploy`.
        @discardableResult @inline(never)
        func shortNames(_ names: String...) -> Entry {
            self.definition.shortNames = names
            return self
        }

        /// The categories: `all`.
        @discardableResult @inline(never)
        func categories(_ names: String...) -> Entry {
            self.definition.categories = names
            return self
        }

        /// Leaves the singular name empty in discovery, instead of the default, which is the kind in lower case.
        @discardableResult @inline(never)
        func withoutSingularName() -> Entry {
            self.definition.singular = ""
            return self
        }

        /// The verbs, where not all are served.
        @discardableResult @inline(never)
        func verbs(_ verbs: Verb...) -> Entry {
            self.definition.verbs = verbs
            if !verbs.contains(.list) {
                self.definition.listKind = ""
                self.definition.listSchema = nil
            }
            return self
        }

        /// Storage under `/registry/<prefix>`, by default the plural.
        /// - Parameters:
        ///   - hash: the `storageVersionHash` of discovery.
        ///   - kind: the kind in its storage version, where that is not the served one.
        @discardableResult @inline(never)
        func stored(hash: String, prefix: String? = nil, as kind: MessageSchema? = nil, isJSON: Bool = false) -> Entry {
            self.definition.storageVersionHash = hash
            self.definition.storagePrefix = "/registry/" + (prefix ?? self.definition.plural)
            if let kind { self.definition.storageVersion = kind.declaredKind.apiVersion }
            self.definition.isStoredAsJSON = isJSON
            return self
        }

        /// Serves the resource only if the feature gate is enabled.
        @discardableResult @inline(never)
        func behind(_ feature: Feature) -> Entry {
            self.definition.feature = feature
            return self
        }

        /// Serves the resource only if `--runtime-config` asks for its version, or `--feature-gates` for its gate.
        @discardableResult @inline(never)
        func optional(_ isOptional: Bool) -> Entry {
            self.definition.isOptional = isOptional
            return self
        }

        /// An update of an absent object creates it.
        @discardableResult @inline(never)
        func createsOnUpdate() -> Entry {
            self.definition.strategy.allowsCreateOnUpdate = true
            return self
        }

        /// Unconditional updates are refused.
        @discardableResult @inline(never)
        func requiresResourceVersion() -> Entry {
            self.definition.strategy.allowsUnconditionalUpdate = false
            return self
        }

        /// Deletion leaves a grace period.
        @discardableResult @inline(never)
        func deletesGracefully() -> Entry {
            self.definition.strategy.isDeletedGracefully = true
            return self
        }

        /// A create does not clear the status.
        @discardableResult @inline(never)
        func keepsFirstStatus() -> Entry {
            self.definition.strategy.keepsFirstStatus = true
            return self
        }

        /// The propagation policy of a delete that names none; nil where propagation is not supported.
        @discardableResult @inline(never)
        func defaultPropagation(_ policy: MetaV1.DeletionPropagation?) -> Entry {
            self.definition.strategy.defaultPropagation = policy
            return self
        }

        /// `metadata.generation`, and the paths whose change adds one to it; `*` is any field outside `metadata`.
        @discardableResult @inline(never)
        func generation(initial: Int64? = 1, bumpedBy paths: String...) -> Entry {
            self.definition.strategy.initialGeneration = initial
            self.definition.strategy.generationPaths = paths
            return self
        }

        /// The reset fields of the resource itself: paths that an update keeps from the stored object.
        @discardableResult @inline(never)
        func resets(_ paths: String...) -> Entry {
            self.definition.strategy.resetPaths["", default: []] += paths
            return self
        }

        /// The `status` subresource with its reset fields. Writes of the resource itself then reset `status`.
        @discardableResult @inline(never)
        func status(resetting paths: String...) -> Entry {
            self.resets("status")
            return self.subresource("status", resetting: paths)
        }

        /// The `scale` subresource.
        @discardableResult @inline(never)
        func scale() -> Entry {
            self.subresource("scale", kind: AutoscalingV1.Scale.schema)
        }

        /// The `proxy` subresource.
        @discardableResult @inline(never)
        func proxy(options: MessageSchema) -> Entry {
            self.subresource("proxy", kind: options, verbs: [.create, .delete, .get, .patch, .update])
        }

        /// A subresource, by default of the resource's own kind.
        @discardableResult @inline(never)
        func subresource(
            _ name: String,
            kind: MessageSchema? = nil,
            verbs: [Verb] = [.get, .patch, .update],
            resetting paths: [String]? = nil
        ) -> Entry {
            let kind = (kind ?? self.definition.schema).declaredKind
            self.definition.subresources.append(
                SubresourceDefinition(name: name, kind: kind, verbs: verbs)
            )
            self.definition.strategy.resetPaths[name] = paths
            return self
        }
    }
}
