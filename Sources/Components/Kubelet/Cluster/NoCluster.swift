internal import KubernetesAPI

/// The `PodCluster` of a kubelet that has no API server and runs only static pods.
struct NoCluster: PodCluster {
    func configMap(_ name: String, namespace: String) async throws -> CoreV1.ConfigMap? { nil }
    func secret(_ name: String, namespace: String) async throws -> CoreV1.Secret? { nil }
    func trustBundles() async throws -> [CertificatesV1.ClusterTrustBundle] { [] }

    func claim(_ name: String, namespace: String) async throws -> CoreV1.PersistentVolumeClaim? { nil }
    func writeStatus(of claim: CoreV1.PersistentVolumeClaim) async throws -> CoreV1.PersistentVolumeClaim { claim }

    func volume(ofClaim name: String, for pod: CoreV1.Pod) async throws -> CoreV1.PersistentVolume {
        throw OperationError("no API server to ask for persistentvolumeclaim \"\(name)\"")
    }

    func runtimeClass(_ name: String) async throws -> NodeV1.RuntimeClass? { nil }
    func node(_ name: String) async throws -> CoreV1.Node? { nil }
    func currentNode(_ name: String) async throws -> CoreV1.Node? { nil }
    func csiDriver(_ name: String) async throws -> StorageV1.CSIDriver? { nil }
    func volumeAttachment(_ name: String) async throws -> StorageV1.VolumeAttachment? { nil }
    func services() -> [CoreV1.Service]? { [] }

    func token(
        for pod: CoreV1.Pod,
        _ projection: CoreV1.ServiceAccountTokenProjection
    ) async throws -> (text: String, renewAfter: Duration, expiration: MetaV1.Time) {
        throw OperationError("no API server to issue service account tokens")
    }

    func requestCertificate(for pod: CoreV1.Pod, _ projection: CoreV1.PodCertificateProjection, _ proof: [UInt8])
        async throws -> String
    {
        throw OperationError("no API server to ask for pod certificates")
    }

    func certificateRequest(_ name: String, of pod: CoreV1.Pod) async throws -> CertificatesV1.PodCertificateRequest? {
        nil
    }

    func writeStatus(of pod: CoreV1.Pod) async throws -> StatusWriter.Answer { .vanished }
    func delete(_ pod: CoreV1.Pod) async throws {}
    func record(_ event: PodEvent, about pod: CoreV1.Pod) {}
    func record(_ event: PodEvent, about claim: CoreV1.PersistentVolumeClaim) {}
}
