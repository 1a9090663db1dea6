internal import KubernetesAPI

/// Limits the audiences of the tokens that a node requests, so that it cannot pose as its pods to other services.
struct NodeAudiences {
    let stored: StoredObjects
    let authorizer: any Authorizer

    /// Throws unless the pod's volumes need the audience, or the node is authorized for it.
    func check(_ audiences: [String], for pod: CoreV1.Pod, in attributes: AdmissionAttributes) async throws {
        guard audiences.count <= 1 else { throw attributes.forbidden("node may only request 0 or 1 audiences") }
        let audience = audiences.first ?? ""
        if try await self.isNeeded(audience, by: pod) { return }
        var question = AuthorizationRequest(user: attributes.user, verb: "request-serviceaccounts-token-audience")
        question.version = "v1"
        question.resource = audience
        question.namespace = attributes.namespace
        question.name = attributes.name
        guard try await self.authorizer.decide(question).isAllowed else {
            throw attributes.forbidden(
                "\(attributes.user.name) is not authorized to request tokens for audience \(GoSyntax.quoted(audience))"
            )
        }
    }

    private func isNeeded(_ audience: String, by pod: CoreV1.Pod) async throws -> Bool {
        let projections = pod.spec.volumes.flatMap { $0.volumeSource.projected?.sources ?? [] }
        if projections.contains(where: { $0.serviceAccountToken?.audience == audience }) { return true }
        for volume in pod.spec.volumes {
            guard let name = try await self.driver(of: volume, in: pod),
                let driver = try await self.stored.find(StorageV1.CSIDriver.self, name: name)
            else { continue }
            if driver.spec.tokenRequests.contains(where: { $0.audience == audience }) { return true }
        }
        return false
    }

    private func driver(of volume: CoreV1.Volume, in pod: CoreV1.Pod) async throws -> String? {
        guard let name = pod.claimName(of: volume) else { return volume.volumeSource.csi?.driver }
        let namespace = pod.metadata.namespace
        let claim = try await self.stored.find(CoreV1.PersistentVolumeClaim.self, namespace: namespace, name: name)
        guard let bound = claim?.spec.volumeName, !bound.isEmpty else { return nil }
        let found = try await self.stored.find(CoreV1.PersistentVolume.self, name: bound)
        return found?.spec.persistentVolumeSource.csi?.driver
    }
}
