internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// All resources of a server, in the order of its discovery: what it prefers comes first.
struct ServedResources: Sendable {
    let resources: [ServedResource]

    /// The built-in resources, which suffice for commands on pods and need no discovery request.
    static let builtIn = ServedResources(resources: ResourceRegistry.builtIn.resources.map(ServedResource.init))

    /// Each resource in the version that the server prefers.
    var preferred: [ServedResource] {
        var known: Set<GroupResource> = []
        return self.resources.filter { known.insert($0.groupResource).inserted }
    }

    /// Finds a resource by its plural, singular, short name or kind, alone or with `.group` or `.version.group`; the
    /// group may be cut off at its end.
    ///
    /// - Throws: `CommandError` in kubectl's words.
    func resource(named name: String) throws -> ServedResource {
        let parts = name.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        let wanted = parts[0].lowercased()
        let candidates = parts.count == 2 ? self.resources(of: parts[1]) : self.resources
        let found =
            candidates.first { $0.plural == wanted || $0.singular == wanted }
            ?? candidates.first { $0.shortNames.contains(wanted) }
            ?? candidates.first { $0.kind.lowercased() == wanted }
        guard let found, !wanted.isEmpty else {
            throw CommandError("the server doesn't have a resource type \"\(parts[0])\"")
        }
        return found
    }

    /// Returns the resources of a category such as `all`, each in one version, or else the one resource with the name.
    func resources(named name: String) throws -> [ServedResource] {
        let members = self.preferred.filter { $0.categories.contains(name) }
        return members.isEmpty ? [try self.resource(named: name)] : members
    }

    /// The resource whose objects are of a kind.
    func resource(of kind: GroupVersionKind) -> ServedResource? {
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
    init(_ lists: [JSONValue]) throws {
        self.init(
            resources: try lists.flatMap { list in
                try APIDiscoveryV2.APIGroupDiscoveryList(json: list.encoded).items.flatMap { group in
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

extension Session {
    private static let discovery = ["v2", "v2beta1"].map { version in
        "application/json;g=apidiscovery.k8s.io;v=\(version);as=APIGroupDiscoveryList"
    }.joined(separator: ",")

    /// Asks the server what it serves.
    func discover() async throws -> ServedResources {
        async let core = self.discovery("/api")
        async let groups = self.discovery("/apis")
        return try ServedResources([try await core, try await groups])
    }

    private func discovery(_ path: String) async throws -> JSONValue {
        var request = APIRequest(path: path)
        request.accept = Self.discovery
        return try await self.client.json(request)
    }
}
