/// The name of a kind in any version.
public struct GroupKind: Hashable, Sendable {
    /// The API group; empty for the core group.
    public var group: String
    /// The name of the kind: `Deployment`.
    public var kind: String

    /// Names a kind.
    public init(group: String, kind: String) {
        self.group = group
        self.kind = kind
    }
}

extension GroupKind: CustomStringConvertible {
    /// The name as error messages show it: `Deployment.apps`, `Pod`.
    public var description: String { self.group.isEmpty ? self.kind : "\(self.kind).\(self.group)" }
}
