/// The resources that the server serves, by every name that they are looked up by.
package struct ResourceRegistry: Sendable {
    /// The resources, in discovery order within each group.
    package let resources: [ResourceDefinition]
    /// The groups with their versions, in the order of the table.
    package let groups: [APIGroupDefinition]
    private let byResource: [GroupVersionResource: Int]
    private let byKind: [GroupVersionKind: Int]

    /// The resources that Kubernetes 1.37 serves by default.
    package static let builtIn = Self.builtIn(with: FeatureGates())

    /// The resources that Kubernetes 1.37 serves with every feature gate and optional version on.
    package static let withAllFeatures = Self(
        resources: ResourceTable.builtIn.resources,
        groups: ResourceTable.builtIn.groups
    )

    /// The resources that Kubernetes 1.37 serves with these feature gates.
    package static func builtIn(with gates: FeatureGates) -> ResourceRegistry {
        let asked = ResourceTable.builtIn.resources.filter { resource in
            guard resource.isOptional else { return true }
            // Before a kind was stable, its gate brought the beta version. A cluster that has the gate set keeps that
            // version, since its manifests and its nodes that are not upgraded yet still use it.
            return gates.apiVersions.contains(resource.apiVersion) || resource.feature.map(gates.isAskedFor) == true
        }
        let resources = asked.filter { $0.feature.map(gates.has) ?? true }
        let served = Set(resources.map(\.apiVersion))
        let groups = ResourceTable.builtIn.groups.filter { served.contains($0.apiVersion) }
        return ResourceRegistry(resources: resources, groups: groups)
    }

    /// Finds the built-in resource of a kind, be it served by default or behind a feature gate.
    package static func known(_ kind: GroupVersionKind) -> ResourceDefinition? {
        Self.builtIn.resource(of: kind) ?? Self.withAllFeatures.resource(of: kind)
    }

    private static let schemas: [GroupVersionKind: MessageSchema] = {
        var schemas: [GroupVersionKind: MessageSchema] = [:]
        for schema in MessageSchema.all {
            guard schema.isKind, let group = schema.group, let version = schema.version else { continue }
            let kind = GroupVersionKind(group: group, version: version, kind: schema.shortName)
            schemas[kind] = schema
        }
        return schemas
    }()

    private init(resources: [ResourceDefinition], groups: [APIGroupDefinition]) {
        self.resources = resources
        self.groups = groups
        self.byResource = Dictionary(
            resources.enumerated().map { ($1.groupVersionResource, $0) },
            uniquingKeysWith: { first, _ in first }
        )
        self.byKind = Dictionary(
            resources.enumerated().map { ($1.groupVersionKind, $0) },
            uniquingKeysWith: { first, _ in first }
        )
    }

    /// Returns this registry with custom resources added. Their groups come last, sorted by name; group versions that
    /// are already registered stay unchanged.
    package func adding(_ custom: [ResourceDefinition]) -> ResourceRegistry {
        let known = Set(self.groups.map(\.apiVersion))
        let custom = custom.filter { !known.contains($0.apiVersion) }
        let added = Dictionary(grouping: custom, by: \.group).sorted { $0.key < $1.key }.flatMap { group, resources in
            let versions = Set(resources.map(\.version)).sorted { VersionName($0) < VersionName($1) }
            let priority = self.groups.first { $0.group == group }?.groupPriorityMinimum ?? 1000
            return versions.enumerated().map { place, version in
                APIGroupDefinition(
                    group: group,
                    version: version,
                    isPreferred: place == 0 && priority == 1000,
                    groupPriorityMinimum: priority,
                    versionPriority: -Int32(truncatingIfNeeded: place)
                )
            }
        }
        return ResourceRegistry(resources: self.resources + custom, groups: self.groups + added)
    }

    /// Finds the resource that a request path names.
    package func resource(_ name: GroupVersionResource) -> ResourceDefinition? {
        self.byResource[name].map { self.resources[$0] }
    }

    /// Finds the resource whose objects are of a kind.
    package func resource(of kind: GroupVersionKind) -> ResourceDefinition? {
        self.byKind[kind].map { self.resources[$0] }
    }

    /// The resources of one version of a group, in the order of discovery.
    package func resources(group: String, version: String) -> [ResourceDefinition] {
        self.resources.filter { $0.group == group && $0.version == version }
    }

    /// The declaration of any kind of the schema, served or not: also lists and options.
    package static func schema(of kind: GroupVersionKind) -> MessageSchema? {
        if let schema = Self.schemas[kind] { return schema }
        // Kinds that core `v1` does not declare, such as options and lists, are looked up in `meta.k8s.io/v1`.
        let meta = GroupVersionKind(group: "meta.k8s.io", version: "v1", kind: kind.kind)
        return kind.version == "v1" && kind.group.isEmpty ? Self.schemas[meta] : nil
    }
}

extension MessageSchema {
    /// The group, version and kind that its `.proto` declares.
    var declaredKind: GroupVersionKind {
        GroupVersionKind(group: self.group ?? "", version: self.version ?? "", kind: self.shortName)
    }
}

extension TypedMessage {
    /// The name of the kind.
    /// - Precondition: the type is a kind, not a part of one.
    package static var groupVersionKind: GroupVersionKind { Self.schema.declaredKind }

    /// The built-in resource of this kind; nil if there is none.
    package static var resourceDefinition: ResourceDefinition? { ResourceRegistry.known(Self.groupVersionKind) }
}
