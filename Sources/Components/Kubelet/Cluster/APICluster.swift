internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Synchronization

/// The `PodCluster` that calls a real API server.
final class APICluster: PodCluster {
    private let client: KubernetesClient
    private let recorder: EventRecorder
    private let references: ReferenceWatcher
    private let informers: SharedInformers
    private let serviceInformer: Informer<CoreV1.Service>
    /// The informer that watches only this kubelet's Node.
    let nodeInformer: Informer<CoreV1.Node>
    /// The informer that watches the pods of this kubelet's Node.
    let podInformer: Informer<CoreV1.Pod>
    /// The uids of the mirrors of static pods, by the uids of the static pods.
    private let mirrors = Mutex<[String: String]>([:])

    init(
        client: KubernetesClient,
        recorder: EventRecorder,
        references: ReferenceWatcher,
        informers: SharedInformers,
        nodeName: String
    ) throws {
        self.client = client
        self.recorder = recorder
        self.references = references
        self.informers = informers
        self.serviceInformer = try informers.informer(CoreV1.Service.self)
        self.nodeInformer = try informers.informer(CoreV1.Node.self, fieldSelector: "metadata.name=\(nodeName)")
        self.podInformer = try informers.informer(CoreV1.Pod.self, fieldSelector: "spec.nodeName=\(nodeName)")
    }

    func configMap(_ name: String, namespace: String) async throws -> CoreV1.ConfigMap? {
        try await self.references.object(.init(isSecret: false, namespace: namespace, name: name)) {
            () async throws -> CoreV1.ConfigMap? in
            try await Self.ifFound { try await self.client.get(namespace: namespace, name: name) }
        }
    }

    func secret(_ name: String, namespace: String) async throws -> CoreV1.Secret? {
        try await self.references.object(.init(isSecret: true, namespace: namespace, name: name)) {
            () async throws -> CoreV1.Secret? in
            try await Self.ifFound { try await self.client.get(namespace: namespace, name: name) }
        }
    }

    func trustBundles() async throws -> [CertificatesV1.ClusterTrustBundle] {
        try await self.client.list(CertificatesV1.ClusterTrustBundle.self).items
    }

    func runtimeClass(_ name: String) async throws -> NodeV1.RuntimeClass? {
        try await Self.ifFound { try await self.client.get(name: name) }
    }

    func node(_ name: String) async throws -> CoreV1.Node? {
        if let known = self.nodeInformer.get(ObjectKey(name: name)) { return known }
        return try await self.currentNode(name)
    }

    func currentNode(_ name: String) async throws -> CoreV1.Node? {
        try await Self.ifFound { try await self.client.get(name: name) }
    }

    func csiDriver(_ name: String) async throws -> StorageV1.CSIDriver? {
        try await Self.ifFound { try await self.client.get(name: name) }
    }

    func volumeAttachment(_ name: String) async throws -> StorageV1.VolumeAttachment? {
        do {
            return try await self.client.get(name: name) as StorageV1.VolumeAttachment
        } catch let error as StatusError where error.isNotFound || error.isForbidden {
            // A node is forbidden to read an attachment that does not exist.
            return nil
        }
    }

    func claim(_ name: String, namespace: String) async throws -> CoreV1.PersistentVolumeClaim? {
        try await Self.ifFound { try await self.client.get(namespace: namespace, name: name) }
    }

    func writeStatus(of claim: CoreV1.PersistentVolumeClaim) async throws -> CoreV1.PersistentVolumeClaim {
        try await self.client.updateStatus(claim)
    }

    func volume(ofClaim name: String, for pod: CoreV1.Pod) async throws -> CoreV1.PersistentVolume {
        let namespace = pod.metadata.namespace
        func failure(_ text: String) -> OperationError {
            OperationError("error processing PVC \(namespace)/\(name): \(text)")
        }
        let claim: CoreV1.PersistentVolumeClaim
        do {
            claim = try await self.client.get(namespace: namespace, name: name)
        } catch {
            throw failure("failed to fetch PVC from API server: \(error)")
        }
        let volume = claim.spec.volumeName
        guard claim.status.phase == .bound, !volume.isEmpty else { throw failure("PVC is not bound") }
        try pod.checkOwnership(of: claim)
        let persistent: CoreV1.PersistentVolume
        do {
            persistent = try await self.client.get(name: volume)
        } catch {
            throw failure("failed to fetch PV \(volume) from API server: \(error)")
        }
        guard persistent.spec.claimRef?.uid == claim.metadata.uid else {
            throw failure(
                "found PV object \(volume) but its pv.Spec.ClaimRef.UID \(persistent.spec.claimRef?.uid ?? "") "
                    + "does not point to claim.UID \(claim.metadata.uid)"
            )
        }
        return persistent
    }

    private static func ifFound<T>(_ body: () async throws -> T) async throws -> T? {
        do {
            return try await body()
        } catch let error as StatusError where error.isNotFound {
            return nil
        }
    }

    func services() -> [CoreV1.Service]? { self.informers.hasSynced ? self.serviceInformer.list() : nil }

    // MARK: Tokens

    private static let lifetimeDefault: Int64 = 3600
    private static let refreshMax = Duration.seconds(24 * 3600)

    func token(
        for pod: CoreV1.Pod,
        _ projection: CoreV1.ServiceAccountTokenProjection
    ) async throws -> (text: String, renewAfter: Duration, expiration: MetaV1.Time) {
        let account = pod.spec.serviceAccountName.isEmpty ? "default" : pod.spec.serviceAccountName
        var request = AuthenticationV1.TokenRequest()
        if !projection.audience.isEmpty { request.spec.audiences = [projection.audience] }
        request.spec.expirationSeconds = projection.expirationSeconds ?? Self.lifetimeDefault
        request.spec.boundObjectRef = AuthenticationV1.BoundObjectReference {
            $0.kind = "Pod"
            $0.apiVersion = "v1"
            $0.name = pod.metadata.name
            $0.uid = pod.metadata.uid
        }
        let message = try await self.client.create(
            subresource: "token",
            of: CoreV1.ServiceAccount.self,
            namespace: pod.metadata.namespace,
            name: account,
            request
        )
        guard message.schema == AuthenticationV1.TokenRequest.schema else {
            throw OperationError("unexpected response to a TokenRequest: \(message.schema.name)")
        }
        let answer = AuthenticationV1.TokenRequest(underlying: message)
        // The lifetime is used instead of the expiry time, which comes from another machine's clock.
        let lifetime = Duration.wished(seconds: answer.spec.expirationSeconds ?? Self.lifetimeDefault)
        // A token is renewed after 80% of its lifetime, and at least once a day.
        return (answer.status.token, min(lifetime * 4 / 5, Self.refreshMax), answer.status.expirationTimestamp)
    }

    // MARK: Certificates

    func requestCertificate(for pod: CoreV1.Pod, _ projection: CoreV1.PodCertificateProjection, _ proof: [UInt8])
        async throws -> String
    {
        let namespace = pod.metadata.namespace
        let accountName = pod.spec.serviceAccountName
        let account: CoreV1.ServiceAccount = try await self.client.get(namespace: namespace, name: accountName)
        guard let node = try await self.node(pod.spec.nodeName) else {
            throw OperationError("node \"\(pod.spec.nodeName)\" not found")
        }
        let owner = MetaV1.OwnerReference {
            $0.apiVersion = "v1"
            $0.kind = "Pod"
            $0.name = pod.metadata.name
            $0.uid = pod.metadata.uid
        }
        let request = CertificatesV1.PodCertificateRequest {
            $0.metadata.namespace = namespace
            $0.metadata.generateName = "req-"
            $0.metadata.ownerReferences = [owner]
            $0.spec.signerName = projection.signerName
            $0.spec.podName = pod.metadata.name
            $0.spec.podUID = pod.metadata.uid
            $0.spec.serviceAccountName = accountName
            $0.spec.serviceAccountUID = account.metadata.uid
            $0.spec.nodeName = node.metadata.name
            $0.spec.nodeUID = node.metadata.uid
            $0.spec.maxExpirationSeconds = projection.maxExpirationSeconds
            $0.spec.stubPKCS10Request = proof
            $0.spec.unverifiedUserAnnotations = projection.userAnnotations
        }
        return try await self.client.create(request).metadata.name
    }

    func certificateRequest(_ name: String, of pod: CoreV1.Pod) async throws -> CertificatesV1.PodCertificateRequest? {
        // A get would be forbidden both for a request that is gone and for one that the authorizer has not seen yet.
        let options = ListOptions(fieldSelector: "metadata.name=\(name),spec.nodeName=\(pod.spec.nodeName)")
        let type = CertificatesV1.PodCertificateRequest.self
        return try await self.client.list(type, namespace: pod.metadata.namespace, options).items.first
    }

    // MARK: Pods

    /// Records the UID of a static pod's mirror pod.
    func setMirror(_ uid: String, of pod: String) {
        self.mirrors.withLock { $0[pod] = uid }
    }

    func writeStatus(of pod: CoreV1.Pod) async throws -> StatusWriter.Answer {
        do {
            return .stored(try await self.client.updateStatus(pod))
        } catch let error as StatusError where error.isNotFound {
            return .vanished
        } catch let error as StatusError where error.isConflict {
            let current: CoreV1.Pod? = try await Self.ifFound {
                try await self.client.get(namespace: pod.metadata.namespace, name: pod.metadata.name)
            }
            // Another pod of the same name may have replaced it.
            guard let current, current.metadata.uid == pod.metadata.uid else { return .vanished }
            return .overtaken(current)
        }
    }

    func delete(_ pod: CoreV1.Pod) async throws {
        guard let uid = self.objectUID(of: pod) else { return }
        do {
            try await self.client.delete(
                CoreV1.Pod.self,
                namespace: pod.metadata.namespace,
                name: pod.metadata.name,
                DeleteOptions(uid: uid, gracePeriodSeconds: 0)
            )
        } catch let error as StatusError where error.isNotFound || error.isConflict {
            // The pod is already gone, or another pod of the same name has replaced it.
            return
        }
    }

    func record(_ event: PodEvent, about pod: CoreV1.Pod) {
        guard let uid = self.objectUID(of: pod) else { return }
        let reference = CoreV1.ObjectReference {
            $0.kind = "Pod"
            $0.apiVersion = "v1"
            $0.namespace = pod.metadata.namespace
            $0.name = pod.metadata.name
            $0.uid = uid
            $0.resourceVersion = pod.metadata.resourceVersion
            $0.fieldPath = event.fieldPath
        }
        self.record(event, about: reference)
    }

    func record(_ event: PodEvent, about claim: CoreV1.PersistentVolumeClaim) {
        self.record(event, about: CoreV1.ObjectReference(to: claim.underlying))
    }

    private func record(_ event: PodEvent, about reference: CoreV1.ObjectReference) {
        self.recorder.record(
            reference,
            event.isWarning ? .warning : .normal,
            reason: event.reason,
            message: event.message
        )
    }

    /// Returns the UID of the pod's API object, which for a static pod is its mirror pod; nil if it has no mirror.
    private func objectUID(of pod: CoreV1.Pod) -> String? {
        guard StaticPod.isStatic(pod) else { return pod.metadata.uid }
        return self.mirrors.withLock { $0[pod.metadata.uid] }
    }
}
