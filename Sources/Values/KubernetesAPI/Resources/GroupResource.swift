/// The name of a resource in any version.
public struct GroupResource: Hashable, Sendable {
    /// The API group; empty for the core group.
    public var group: String
    /// The plural name: `deployments`.
    public var resource: String

    /// Names a resource.
    public init(group: String, resource: String) {
        self.group = group
        self.resource = resource
    }
}

extension GroupResource: CustomStringConvertible {
    /// The name as error messages show it: `deployments.apps`, `pods`.
    public var description: String { self.group.isEmpty ? self.resource : "\(self.resource).\(self.group)" }
}
