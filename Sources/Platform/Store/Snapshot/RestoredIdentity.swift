/// The identity of the restored member and its cluster. The IDs are derived from it as in etcd, so members restored
/// separately from the same snapshot find each other.
package struct RestoredIdentity: Sendable {
    /// The member's name.
    package var name = "default"
    /// `name=url` for every member, separated by commas.
    package var initialCluster = "default=http://localhost:2380"
    /// The initial cluster token, which distinguishes clusters with the same members.
    package var clusterToken = "etcd-cluster"
    /// The member's peer URLs.
    package var peerURLs = ["http://localhost:2380"]

    /// Creates the default identity of a single-member cluster.
    package init() {}

    /// Computes the IDs and the membership. Throws if the settings are inconsistent.
    func findings() throws(SnapshotError) -> ClusterDirectory.Findings {
        do throws(StoreError) {
            var configuration = StoreClusterConfiguration(
                name: self.name,
                peerURLs: self.peerURLs,
                clientURLs: [],
                initialMembers: try StoreClusterConfiguration.initialMembers(in: self.initialCluster)
            )
            configuration.token = self.clusterToken
            return try ClusterDirectory.findings(of: configuration)
        } catch {
            throw SnapshotError(.invalidOption, error.message)
        }
    }
}
