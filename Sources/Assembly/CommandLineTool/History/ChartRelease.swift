internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The Helm release of a deleted HelmChart. Installing it again would make empty PVCs in place of the uninstalled ones.
struct ChartRelease {
    /// The namespace into which it is installed.
    let namespace: String
    private let chart: Manifest

    /// Nil for another kind.
    init?(of chart: Manifest) {
        guard chart.resource.objectPrefix == "helmchart.helm.cattle.io" else { return nil }
        self.namespace = chart.json["spec"]?["targetNamespace"]?.string?.nonEmpty ?? chart.namespace ?? ""
        self.chart = chart
    }

    /// Returns the PVCs among some deleted objects that were the release's own, or belonged to one of its objects.
    /// - Parameter dropped: the objects that the history has dropped. Any of them may have been of the release.
    /// - Throws: `CommandError` if one of its PVCs is still there, but will be deleted once its pod has ended.
    func claims(among gone: [Manifest], _ session: Session) async throws -> [Manifest] {
        let owners = Set(gone.filter { self.hasInstalled($0) }.map(\.uid))
        func isOwned(_ claim: some NamedObject) -> Bool { !owners.isDisjoint(with: claim.ownerUIDs) }
        let present = try await session.client.list(CoreV1.PersistentVolumeClaim.self, namespace: self.namespace).items
        if let claim = present.first(where: { isOwned($0) || ($0.isBeingDeleted && self.hasInstalled($0)) }) {
            throw CommandError(undoing: self.chart, beforeDeletionOf: claim)
        }
        let sets = gone.filter { self.hasInstalled($0) }.compactMap { AddedReplicas($0, replacing: nil) }
        return gone.filter(\.isClaim).filter { claim in
            self.hasInstalled(claim) || isOwned(claim) || sets.contains { $0.includes(claim) }
        }
    }

    private func hasInstalled(_ object: some NamedObject) -> Bool {
        object.metadata.annotations["meta.helm.sh/release-name"] == self.chart.name
    }
}
