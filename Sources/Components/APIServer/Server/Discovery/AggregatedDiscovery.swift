internal import APIRules
internal import KubernetesAPI

/// Discovery of several groups in one document (`apidiscovery.k8s.io/v2`).
struct AggregatedDiscovery {
    private let discovered: DiscoveredGroups

    init(_ discovered: DiscoveredGroups) {
        self.discovered = discovered
    }

    func document(groups: [String]) -> Message {
        APIDiscoveryV2.APIGroupDiscoveryList { $0.items = groups.map(self.group) }.underlying
    }

    private func group(_ name: String) -> APIDiscoveryV2.APIGroupDiscovery {
        APIDiscoveryV2.APIGroupDiscovery {
            $0.metadata.name = name
            $0.versions = self.discovered.versions(of: name).map { $0.remote?.discovery ?? self.version($0.definition) }
        }
    }

    private func version(_ group: APIGroupDefinition) -> APIDiscoveryV2.APIVersionDiscovery {
        APIDiscoveryV2.APIVersionDiscovery {
            $0.version = group.version
            $0.freshness = .current
            $0.resources = self.discovered.resources.resources(group: group.group, version: group.version)
                .sorted { $0.plural < $1.plural }.map(self.resource)
        }
    }

    private func resource(_ definition: ResourceDefinition) -> APIDiscoveryV2.APIResourceDiscovery {
        APIDiscoveryV2.APIResourceDiscovery {
            $0.resource = definition.plural
            $0.responseKind = Self.kind(definition.groupVersionKind)
            $0.scope = definition.isNamespaced ? .namespaced : .cluster
            $0.singularResource = definition.singular
            $0.verbs = definition.discoveredVerbs.map(\.rawValue)
            $0.shortNames = definition.shortNames
            $0.categories = definition.categories
            // For custom resources, the status subresource comes first.
            let subresources =
                definition.custom == nil
                ? definition.subresources.sorted { $0.name < $1.name } : definition.subresources
            $0.subresources = subresources.map { subresource in
                APIDiscoveryV2.APISubresourceDiscovery {
                    $0.subresource = subresource.name
                    $0.responseKind = Self.kind(subresource.kind)
                    $0.verbs = subresource.verbs.map(\.rawValue)
                }
            }
        }
    }

    private static func kind(_ kind: GroupVersionKind) -> MetaV1.GroupVersionKind {
        MetaV1.GroupVersionKind {
            $0.group = kind.group
            $0.version = kind.version
            $0.kind = kind.kind
        }
    }
}
