internal import KubernetesAPI

/// The groups and versions that discovery lists: this server's own, and those that others offer.
struct DiscoveredGroups: Sendable {
    struct Version: Sendable {
        var definition: APIGroupDefinition
        /// The aggregated version; nil if this server serves the version itself.
        var remote: RemoteVersion?
    }

    let resources: ResourceRegistry
    /// The versions of every group, with the preferred version first.
    private let versions: [String: [Version]]

    init(_ resources: ResourceRegistry, _ remote: [RemoteVersion]) {
        self.resources = resources
        let taken = Set(remote.map(\.definition.apiVersion))
        let own = resources.groups.filter { !taken.contains($0.apiVersion) }.map { Version(definition: $0) }
        let others = remote.map { Version(definition: $0.definition, remote: $0) }
        self.versions = Dictionary(grouping: own + others, by: \.definition.group)
            .mapValues { $0.sorted(by: Self.comesBefore) }
    }

    /// Orders versions by priority, then by name. Custom resources, numbered from 0 down, get the priority of their
    /// APIServices.
    private static func comesBefore(_ left: Version, _ right: Version) -> Bool {
        func priority(_ version: Version) -> Int32 {
            version.definition.versionPriority > 0 ? version.definition.versionPriority : 100
        }
        let first = priority(left)
        let second = priority(right)
        if first != second { return first > second }
        return VersionName(left.definition.version) < VersionName(right.definition.version)
    }

    /// The names of all groups except core, highest priority first.
    var names: [String] {
        let priorities = self.versions.mapValues { $0.map(\.definition.groupPriorityMinimum).max() ?? 0 }
        return priorities.filter { !$0.key.isEmpty }.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map(\.key)
    }

    /// Returns the versions of a group, with the preferred version first; empty for an unknown group.
    func versions(of group: String) -> [Version] { self.versions[group] ?? [] }

    /// Every "group/version" except those of the core group.
    var apiVersions: [String] {
        self.versions.values.joined().map(\.definition.apiVersion).filter { $0.contains("/") }
    }
}
