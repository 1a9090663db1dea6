internal import KubernetesAPI
internal import KubernetesClient

extension World {
    /// Returns the group versions of the aggregated servers that cannot be asked, and may have a resource that matters.
    ///
    /// One is left out if it was last seen without any. The metrics APIs have nothing that can be deleted, which is
    /// known even if they have not been seen since the API server's start. The caller must watch APIServices.
    func silentAPIs(having matters: (DefinedResource) -> Bool) -> [String] {
        let silent = self.aggregatedServices.filter { service in
            let name = service.metadata.name
            if self.answeringServices.contains(name) { return false }
            guard let seen = self.aggregatedVersions.first(where: { $0.name == name })?.resources, !seen.isEmpty else {
                return !APIRegistrationV1.APIService.metricsGroups.contains(service.spec.group)
            }
            return seen.contains(where: matters)
        }
        return silent.map { "\($0.spec.group)/\($0.spec.version)" }
    }

    /// The pause of a controller that waits for the `unlisted` kinds. A new custom resource is listed within moments,
    /// but a built-in one is only among them because its list has failed, which may last.
    var listingPause: Duration {
        self.unlisted.isSubset(of: self.customResources.map(\.resource)) ? .milliseconds(100) : .seconds(5)
    }
}
