internal import KubernetesAPI

/// A version of an API group that another server offers.
struct RemoteVersion: Equatable, Sendable {
    /// The discovery information reported by the aggregated API server.
    struct Offer: Hashable, Sendable {
        var resources: [APIDiscoveryV2.APIResourceDiscovery] = []
        /// The location of the version's OpenAPI 3 document; nil if there is none.
        var description: String?
        /// The group's part of the server's OpenAPI 2 document; nil if there is none.
        var openAPI: OpenAPIPart?
        /// True if a later attempt to fetch it has failed.
        var isStale = false
    }

    var service: APIRegistrationV1.APIService
    /// The discovery result; nil before the first fetch.
    var offer: Offer?

    /// The version and its priorities, in the same form as this server's own versions.
    var definition: APIGroupDefinition {
        APIGroupDefinition(
            group: self.service.spec.group,
            version: self.service.spec.version,
            isPreferred: false,
            groupPriorityMinimum: self.service.spec.groupPriorityMinimum,
            versionPriority: self.service.spec.versionPriority
        )
    }

    /// The version's entry in aggregated discovery.
    var discovery: APIDiscoveryV2.APIVersionDiscovery {
        APIDiscoveryV2.APIVersionDiscovery {
            $0.version = self.service.spec.version
            $0.resources = self.offer?.resources ?? []
            $0.freshness = self.offer.map { $0.isStale ? .stale : .current } ?? .stale
        }
    }
}
