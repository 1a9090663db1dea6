/// A version of an API group that an aggregated server offers, as the API server's discovery describes it.
package struct AggregatedVersion: Hashable, Sendable {
    /// The name of its APIService, such as `v1beta1.metrics.k8s.io`.
    package let name: String
    /// True if its server has not answered the last time that it was asked.
    package let isStale: Bool
    /// The resources that it was last seen with. A stale version has none if it was never seen.
    package let resources: [DefinedResource]

    /// Picks the versions of some APIServices out of the discovery of `/apis`. The preferred ones come first.
    package static func all(named names: Set<String>, in discovery: APIDiscoveryV2.APIGroupDiscoveryList) -> [Self] {
        discovery.items.flatMap { group in
            group.versions.compactMap { version in
                let name = "\(version.version).\(group.metadata.name)"
                guard names.contains(name) else { return nil }
                let resources = version.resources.map {
                    DefinedResource($0, group: group.metadata.name, version: version.version)
                }
                return Self(name: name, isStale: version.freshness == .stale, resources: resources)
            }
        }
    }
}
