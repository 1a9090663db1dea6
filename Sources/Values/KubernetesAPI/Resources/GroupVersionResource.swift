/// The name of a resource in one version of its group: what a request path holds.
public struct GroupVersionResource: Hashable, Sendable {
    /// The API group; empty for the core group.
    public var group: String
    /// The version: `v1`.
    public var version: String
    /// The plural name: `deployments`.
    public var resource: String

    /// Names a resource by its parts.
    public init(group: String, version: String, resource: String) {
        self.group = group
        self.version = version
        self.resource = resource
    }

    /// The resource without its version.
    public var groupResource: GroupResource { GroupResource(group: self.group, resource: self.resource) }

    /// `v1` or `apps/v1`.
    public var apiVersion: String { self.group.isEmpty ? self.version : "\(self.group)/\(self.version)" }
}

extension GroupVersionResource: CustomStringConvertible {
    /// The name as Kubernetes' messages show it: `apps/v1, Resource=deployments`.
    public var description: String { "\(self.group)/\(self.version), Resource=\(self.resource)" }
}
