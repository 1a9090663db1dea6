internal import ClientSession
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
        guard chart.resource.isHelmChart else { return nil }
        self.namespace = chart.json["spec"]?["targetNamespace"]?.string?.nonEmpty ?? chart.namespace ?? ""
        self.chart = chart
    }

    /// Returns the PVCs among some deleted objects that were the release's own, or belonged to one of its objects.
    /// - Parameter dropped: the objects that the history has dropped. Any of them may have been of the release.
    /// - Throws: `CommandError` if one of its PVCs is still there, but will be deleted once its pod has ended.
    func claims(among gone: [Manifest], dropped: [Manifest], _ session: Session) async throws -> [Manifest] {
        let installed = gone.filter { self.hasInstalled($0) }
        let owners = Set(installed.map(\.uid))
        let sets = (installed + dropped).filter(\.resource.isStatefulSet).map(\.name)
        func isOwned(_ claim: some NamedObject) -> Bool { !owners.isDisjoint(with: claim.ownerUIDs) }
        func belongs(_ claim: some NamedObject) -> Bool {
            self.hasInstalled(claim) || isOwned(claim) || sets.contains { Self.isName(claim.name, ofClaimOfSet: $0) }
        }
        let present = try await session.client.list(CoreV1.PersistentVolumeClaim.self, namespace: self.namespace).items
        if let claim = present.first(where: { belongs($0) && ($0.isBeingDeleted || $0.isOwnedByPod || isOwned($0)) }) {
            throw CommandError(undoing: self.chart, beforeDeletionOf: claim)
        }
        return gone.filter { $0.isClaim && belongs($0) }
    }

    /// A StatefulSet calls its PVCs `TEMPLATE-SET-ORDINAL`.
    private static func isName(_ name: String, ofClaimOfSet set: String) -> Bool {
        guard let ordinal = name.parts("-").last, UInt32(ordinal) != nil else { return false }
        return name.hasSuffix("-\(set)-\(ordinal)")
    }

    private func hasInstalled(_ object: some NamedObject) -> Bool {
        object.metadata.annotations["meta.helm.sh/release-name"] == self.chart.name
    }
}

extension ServedResource {
    var isHelmChart: Bool { self.objectPrefix == "helmchart.helm.cattle.io" }
}
