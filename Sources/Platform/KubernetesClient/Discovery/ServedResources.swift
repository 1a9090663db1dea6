/// All resources of a server, in the order of its discovery: what it prefers comes first.
package struct ServedResources: Sendable {
    package let resources: [ServedResource]

    package init(resources: [ServedResource]) {
        self.resources = resources
    }

    /// Each resource in the version that the server prefers.
    package var preferred: [ServedResource] {
        var known: Set<GroupResource> = []
        return self.resources.filter { known.insert($0.groupResource).inserted }
    }

    /// Finds a resource by its plural, singular, short name or kind, alone or with `.group` or `.version.group`; the
    /// group may be cut off at its end.
    package func first(named name: String) -> ServedResource? {
        let parts = name.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        let wanted = parts[0].lowercased()
        let candidates = parts.count == 2 ? self.resources(of: parts[1]) : self.resources
        let found =
            candidates.first { $0.plural == wanted || $0.singular == wanted }
            ?? candidates.first { $0.shortNames.contains(wanted) }
            ?? candidates.first { $0.kind.lowercased() == wanted }
        return wanted.isEmpty ? nil : found
    }

    /// The resource whose objects are of a kind.
    package func resource(of kind: GroupVersionKind) -> ServedResource? {
        self.resources.first { $0.groupVersionKind == kind }
    }

    /// The resources that match a `.version.group` or `.group` suffix.
    private func resources(of group: String) -> [ServedResource] {
        let exact = self.resources.filter { "\($0.version).\($0.group)" == group }
        if !exact.isEmpty { return exact }
        let whole = self.resources.filter { $0.group == group }
        return whole.isEmpty && !group.isEmpty ? self.resources.filter { $0.group.hasPrefix(group) } : whole
    }
}

extension ServedResources {
    /// Reads the server's two discovery documents: that of the core group, and that of all other groups.
    package init(_ lists: [APIDiscoveryV2.APIGroupDiscoveryList]) {
        self.init(
            resources: lists.flatMap { list in
                list.items.flatMap { group in
                    group.versions.flatMap { version in
                        version.resources.map { resource in
                            ServedResource(resource, group: group.metadata.name, version: version.version)
                        }
                    }
                }
            }
        )
    }
}
