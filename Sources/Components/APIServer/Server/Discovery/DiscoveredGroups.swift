internal import KubernetesAPI

/// The groups and versions that discovery lists: this server's own, and those that others offer.
struct DiscoveredGroups: Sendable {
    struct Version: Sendable {
        var definition: APIGroupDefinition
        /// Nil where this server offers it itself.
        var remote: RemoteVersion?
    }

    let resources: ResourceRegistry
    /// The versions of every group, the one that clients should use first.
    private let versions: [String: [Version]]

    init(_ resources: ResourceRegistry, _ remote: [RemoteVersion]) {
        self.resources = resources
        let taken = Set(remote.map(\.definition.apiVersion))
        let own = resources.groups.filter { !taken.contains($0.apiVersion) }.map { Version(definition: $0) }
        let others = remote.map { Version(definition: $0.definition, remote: $0) }
        self.versions = Dictionary(grouping: own + others, by: \.definition.group)
            .mapValues { $0.sorted(by: Self.comesBefore) }
    }

    /// Custom resources, whose places are counted from 0 down, have the priority that they are announced with.
    private static func comesBefore(_ left: Version, _ right: Version) -> Bool {
        func priority(_ version: Version) -> Int32 {
            version.definition.versionPriority > 0 ? version.definition.versionPriority : 100
        }
        let (first, second) = (priority(left), priority(right))
        if first != second { return first > second }
        return VersionName(left.definition.version) < VersionName(right.definition.version)
    }

    /// The groups but core, the most important first.
    var names: [String] {
        let priorities = self.versions.mapValues { $0.map(\.definition.groupPriorityMinimum).max() ?? 0 }
        return priorities.filter { !$0.key.isEmpty }.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map(\.key)
    }

    /// The versions of a group, the one that clients should use first; none where there is no such group.
    func versions(of group: String) -> [Version] { self.versions[group] ?? [] }

    /// Every group with a version, but core's.
    var apiVersions: [String] {
        self.versions.values.joined().map(\.definition.apiVersion).filter { $0.contains("/") }
    }
}
