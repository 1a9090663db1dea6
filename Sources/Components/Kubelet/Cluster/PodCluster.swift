internal import Identity
internal import KubernetesAPI

/// The kubelet's API server calls on behalf of a pod. A protocol, so that a pod's runner can be tested without a
/// server.
protocol PodCluster: Sendable {
    /// Returns the ConfigMap; nil if it does not exist.
    func configMap(_ name: String, namespace: String) async throws -> CoreV1.ConfigMap?
    /// Returns the Secret; nil if it does not exist.
    func secret(_ name: String, namespace: String) async throws -> CoreV1.Secret?
    /// All ClusterTrustBundles.
    func trustBundles() async throws -> [CertificatesV1.ClusterTrustBundle]
    /// Returns the PVC; nil if it does not exist.
    func claim(_ name: String, namespace: String) async throws -> CoreV1.PersistentVolumeClaim?
    /// Updates a PVC's status, and returns the PVC as it is stored.
    @discardableResult
    func writeStatus(of claim: CoreV1.PersistentVolumeClaim) async throws -> CoreV1.PersistentVolumeClaim
    /// Returns the PersistentVolume that a PVC in the pod's namespace is bound to.
    /// - Throws: an error that says what is missing, if there is no such volume yet.
    func volume(ofClaim name: String, for pod: CoreV1.Pod) async throws -> CoreV1.PersistentVolume
    /// The RuntimeClass, which names its pods' runtime handler; nil when there is no such class.
    func runtimeClass(_ name: String) async throws -> NodeV1.RuntimeClass?
    /// This node as its object was last seen; nil when there is none yet.
    func node(_ name: String) async throws -> CoreV1.Node?
    /// This node as the API server has it now; nil when there is none.
    func currentNode(_ name: String) async throws -> CoreV1.Node?
    /// The CSIDriver object; nil when there is none.
    func csiDriver(_ name: String) async throws -> StorageV1.CSIDriver?
    /// The VolumeAttachment, which tells whether a volume is attached to a node; nil when none was requested.
    func volumeAttachment(_ name: String) async throws -> StorageV1.VolumeAttachment?
    /// The services of all namespaces as last seen; nil until they have been listed.
    func services() -> [CoreV1.Service]?
    /// A new token of the pod's service account, for this pod only.
    func token(
        for pod: CoreV1.Pod,
        _ projection: CoreV1.ServiceAccountTokenProjection
    ) async throws -> (text: String, renewAfter: Duration, expiration: MetaV1.Time)
    /// Creates a PodCertificateRequest that the pod owns, and returns its name.
    /// - Parameter proof: a request (PKCS #10) that is signed with the key to be certified.
    func requestCertificate(for pod: CoreV1.Pod, _ projection: CoreV1.PodCertificateProjection, _ proof: [UInt8])
        async throws -> String
    /// Returns a PodCertificateRequest of the pod; nil if it is gone.
    func certificateRequest(_ name: String, of pod: CoreV1.Pod) async throws -> CertificatesV1.PodCertificateRequest?
    /// Writes the status of a pod's object, unless the object has changed since it was read.
    func writeStatus(of pod: CoreV1.Pod) async throws -> StatusWriter.Answer
    /// Deletes a pod that has stopped. One that is gone is no error.
    func delete(_ pod: CoreV1.Pod) async throws
    /// Records an event without waiting.
    func record(_ event: PodEvent, about pod: CoreV1.Pod)
    /// Records an event about a pod's PVC without waiting.
    func record(_ event: PodEvent, about claim: CoreV1.PersistentVolumeClaim)
}

extension PodCluster {
    /// Returns the VolumeAttachment of a volume and a node.
    /// - Throws: a `MountStepError` if there is none, or it is being deleted.
    @discardableResult func requireAttachment(driver: String, handle: String, node: String) async throws
        -> StorageV1.VolumeAttachment
    {
        let name = HashName.volumeAttachment(handle: handle, driver: driver, node: node)
        guard let attachment = try await self.volumeAttachment(name) else {
            throw MountStepError(.attachment, "volume attachment \(name) of volume \(handle) does not exist yet")
        }
        guard attachment.metadata.deletionTimestamp == nil else {
            throw MountStepError(.attachment, "volume attachment is being deleted")
        }
        return attachment
    }
}
