internal import KubernetesClient

extension World {
    /// The pause of a controller that waits for the `unlisted` kinds. A new custom resource is listed within moments,
    /// but a built-in one is only among them because its list has failed, which may last.
    var listingPause: Duration {
        self.unlisted.isSubset(of: self.customResources.map(\.resource)) ? .milliseconds(100) : .seconds(5)
    }
}
