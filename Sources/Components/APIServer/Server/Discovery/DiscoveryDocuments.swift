internal import KubernetesAPI

/// The documents of discovery, made from the resource table.
struct DiscoveryDocuments: Sendable {
    /// The paths for diagnosis that `/statusz` lists.
    static let diagnosticPaths = ["/healthz", "/livez", "/metrics", "/readyz", "/statusz", "/version"]

    private let discovered: DiscoveredGroups

    init(_ discovered: DiscoveredGroups) {
        self.discovered = discovered
    }

    /// `/api`.
    var versions: Message {
        MetaV1.APIVersions {
            $0.versions = ["v1"]
            $0.serverAddressByClientCIDRs = [
                MetaV1.ServerAddressByClientCIDR { $0.clientCIDR = "0.0.0.0/0" }
            ]
        }.underlying
    }

    /// `/apis`.
    var groupList: Message {
        MetaV1.APIGroupList { $0.groups = self.discovered.names.map { self.apiGroup($0) } }.underlying
    }

    /// `/apis/<group>`; nil where there is no such group.
    func group(_ name: String) -> Message? {
        self.discovered.names.contains(name) ? self.apiGroup(name).underlying : nil
    }

    /// The resources of a version of a group; nil where it is not served.
    func resourceList(group: String, version: String) -> Message? {
        let definitions = self.discovered.resources.resources(group: group, version: version)
        guard !definitions.isEmpty else { return nil }
        return MetaV1.APIResourceList {
            $0.groupVersion = group.isEmpty ? version : "\(group)/\(version)"
            $0.resources = definitions.flatMap { definition in
                [self.apiResource(definition)] + definition.subresources.map { self.apiResource($0, of: definition) }
            }.sorted { $0.name < $1.name }
        }.underlying
    }

    /// The core group's part of aggregated discovery.
    var core: Message { AggregatedDiscovery(self.discovered).document(groups: [""]) }

    /// The named groups' part of aggregated discovery.
    var groups: Message { AggregatedDiscovery(self.discovered).document(groups: self.discovered.names) }

    /// All paths that can be asked for.
    var paths: [String] {
        var paths = ["/api", "/api/v1", "/apis", "/metrics/slis", "/openapi/v2", "/openapi/v3"]
        paths += Self.diagnosticPaths + ComponentPages.paths
        paths += (self.discovered.names + self.discovered.apiVersions).map { "/apis/\($0)" }
        return Array(Set(paths)).sorted()
    }

    private func apiGroup(_ name: String) -> MetaV1.APIGroup {
        let versions = self.discovered.versions(of: name).map(\.definition)
        func version(_ group: APIGroupDefinition) -> MetaV1.GroupVersionForDiscovery {
            MetaV1.GroupVersionForDiscovery {
                $0.groupVersion = group.apiVersion
                $0.version = group.version
            }
        }
        return MetaV1.APIGroup {
            $0.name = name
            $0.versions = versions.map(version)
            if let preferred = versions.first(where: \.isPreferred) ?? versions.first {
                $0.preferredVersion = version(preferred)
            }
        }
    }

    private func apiResource(_ definition: ResourceDefinition) -> MetaV1.APIResource {
        MetaV1.APIResource {
            $0.name = definition.plural
            $0.singularName = definition.singular
            $0.namespaced = definition.isNamespaced
            $0.kind = definition.kind
            $0.verbs.items = definition.discoveredVerbs.map(\.rawValue)
            $0.shortNames = definition.shortNames
            $0.categories = definition.categories
            $0.storageVersionHash = definition.storageVersionHash
        }
    }

    private func apiResource(
        _ subresource: SubresourceDefinition,
        of definition: ResourceDefinition
    ) -> MetaV1.APIResource {
        MetaV1.APIResource {
            $0.name = "\(definition.plural)/\(subresource.name)"
            $0.namespaced = definition.isNamespaced
            $0.kind = subresource.kind.kind
            if subresource.kind.apiVersion != definition.apiVersion {
                $0.group = subresource.kind.group
                $0.version = subresource.kind.version
            }
            $0.verbs.items = subresource.verbs.map(\.rawValue)
        }
    }
}
