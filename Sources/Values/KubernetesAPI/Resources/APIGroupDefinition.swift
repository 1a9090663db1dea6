/// A version of an API group, with its place in discovery.
package struct APIGroupDefinition: Hashable, Sendable {
    /// Empty for the core group.
    package var group: String
    /// The version: `v1`.
    package var version: String
    /// True if discovery lists this as the group's preferred version.
    package var isPreferred: Bool
    /// The group's priority; higher values come first in discovery.
    package var groupPriorityMinimum: Int32
    /// The version's priority within its group; higher values come first.
    package var versionPriority: Int32

    /// A version of a group.
    package init(
        group: String,
        version: String,
        isPreferred: Bool,
        groupPriorityMinimum: Int32,
        versionPriority: Int32
    ) {
        self.group = group
        self.version = version
        self.isPreferred = isPreferred
        self.groupPriorityMinimum = groupPriorityMinimum
        self.versionPriority = versionPriority
    }

    /// `v1` or `apps/v1`.
    package var apiVersion: String { self.group.isEmpty ? self.version : "\(self.group)/\(self.version)" }
}
