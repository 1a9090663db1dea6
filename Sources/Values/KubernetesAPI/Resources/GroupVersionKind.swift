/// The name of a kind in one version of its group: `apps/v1 Deployment`.
public struct GroupVersionKind: Hashable, Sendable {
    /// The API group; empty for the core group.
    public var group: String
    /// The version: `v1`.
    public var version: String
    /// The name of the kind: `Deployment`.
    public var kind: String

    /// Names a kind by its parts.
    public init(group: String, version: String, kind: String) {
        self.group = group
        self.version = version
        self.kind = kind
    }

    /// Names a kind as objects do, with an `apiVersion` such as `v1` or `apps/v1`.
    public init(apiVersion: String, kind: String) {
        let (group, version) = Self.parts(ofAPIVersion: apiVersion)
        self.init(group: group, version: version, kind: kind)
    }

    /// `v1` or `apps/v1`: what objects carry as `apiVersion`.
    public var apiVersion: String { self.group.isEmpty ? self.version : "\(self.group)/\(self.version)" }

    /// The kind without its version.
    public var groupKind: GroupKind { GroupKind(group: self.group, kind: self.kind) }

    /// Splits `apps/v1` into group and version; what follows a second slash stays with the version.
    package static func parts(ofAPIVersion apiVersion: String) -> (group: String, version: String) {
        guard let slash = apiVersion.firstIndex(of: "/") else { return ("", apiVersion) }
        return (String(apiVersion[..<slash]), String(apiVersion[apiVersion.index(after: slash)...]))
    }
}

extension GroupVersionKind: CustomStringConvertible {
    /// The name as Kubernetes' messages show it: `apps/v1, Kind=Deployment`.
    public var description: String { "\(self.group)/\(self.version), Kind=\(self.kind)" }
}
