internal import Core
internal import Documents
internal import Identity
internal import KubernetesAPI
internal import Linux

/// Mounts and unmounts the volumes that CSI drivers manage. Every function is idempotent.
struct CSIMounter: Sendable {
    let drivers: CSIDrivers
    let cluster: any PodCluster
    let system: any SystemCalls
    let nodeName: String
    /// The kubelet's root directory.
    let root: String
    /// Serializes the operations on each volume, so that it is not unstaged while another pod is about to mount it.
    let lock = KeyedLock()
    /// Returns false once the pod no longer needs its volumes.
    var isWanted: @Sendable () -> Bool = { true }

    /// The gRPC status code of an attachment for which the node has no room.
    private static let resourceExhausted: Int32 = 8

    // MARK: Mounting

    /// Issues a token for the pod's service account.
    typealias TokenSource = (CoreV1.ServiceAccountTokenProjection) async throws -> PayloadBuilder.Token

    /// A volume's host path: a directory, or a device for a block volume.
    struct Place: Sendable {
        var path: String
        /// True if the driver wants periodic publish calls to refresh the volume (`requiresRepublish`).
        var isRepublished: Bool
        var ownership = VolumeOwnership.Outcome.done
    }

    /// Mounts a volume for a pod.
    /// - Parameter hold: keeps an attached volume from being detached, once it is recorded.
    func mount(
        _ volume: CSIVolume,
        for pod: CoreV1.Pod,
        hold: () async throws -> Void,
        tokens: TokenSource
    ) async throws -> Place {
        let paths = CSIPaths(root: self.root)
        let target = paths.target(volume, pod: pod.metadata.uid)
        // This marker exists until the `fsGroup` is applied, so that the setup is repeated after a failure or a crash.
        let unfinished = "\(paths.directory(volume, pod: pod.metadata.uid))/ownership-pending"
        let system = self.system
        let isMounted = try await FileThreads.run {
            try system.mountTable().entry(at: target) != nil && !Files.exists(unfinished)
        }
        let description = try await self.cluster.csiDriver(volume.driver)
        let place = Place(path: target, isRepublished: description?.spec.requiresRepublish ?? false)
        guard !isMounted || place.isRepublished else { return place }
        let driver = try self.drivers.driver(volume.driver)
        try Self.check(volume, description)
        let tokens = try await Self.tokens(description?.spec.tokenRequests ?? [], from: tokens)
        // A volume that is not attached yet fails here, before it is recorded or held.
        var context = try await self.publishContext(volume, description)
        let staging = driver.can(.stageUnstageVolume) && !volume.isEphemeral ? paths.staging(volume) : ""
        let record = CSIRecord(
            driver: volume.driver,
            handle: volume.handle,
            target: target,
            staging: staging,
            attachment: Self.isAttached(volume, description) ? volume.attachment(node: self.nodeName) : ""
        )
        let group = pod.spec.securityContext?.fsGroup
        let takesGroup = Self.takesGroup(volume, description) && !driver.can(.volumeMountGroup)
        let changesOwnership = group != nil && !isMounted && takesGroup
        return try await self.lock.with(record.lockKey) {
            guard self.isWanted() else { throw OperationError("the pod has ended") }
            try await self.attempt(record, of: volume, for: pod) {
                if !record.attachment.isEmpty, !isMounted {
                    try await hold()
                    // The volume may have been detached, or attached anew, before the hold took effect.
                    context = try await self.publishContext(volume, description)
                }
                if changesOwnership { try await FileThreads.run { try Files.write([], to: unfinished) } }
                if !staging.isEmpty, !isMounted {
                    try await self.stage(volume, at: staging, on: driver, context: context, group: group)
                }
                var request = try await self.publication(of: volume, for: pod, description?.spec, tokens: tokens)
                request.stagingTargetPath = staging
                request.targetPath = target
                request.publishContext = context
                request.volumeCapability = volume.capability(of: driver, group: group)
                try await driver.client.publish(request)
            }
            guard changesOwnership else { return place }
            let ownership = try await FileThreads.run { () throws -> VolumeOwnership.Outcome in
                let outcome = try self.giveToGroup(record, of: pod)
                try Files.remove(unfinished)
                return outcome
            }
            return Place(path: target, isRepublished: place.isRepublished, ownership: ownership)
        }
    }

    /// Records a volume and runs an attempt to publish it. If that certainly fails, the record says so.
    private func attempt(
        _ record: CSIRecord,
        of volume: CSIVolume,
        for pod: CoreV1.Pod,
        publish: () async throws -> Void
    ) async throws {
        let directory = CSIPaths(root: self.root).directory(volume, pod: pod.metadata.uid)
        let isNew = try await FileThreads.run { try CSIRecord(in: directory)?.isRefused ?? true }
        try await self.lock.with(record.recordsLockKey) {
            try await FileThreads.run {
                if isNew, volume.accessModes == [.readWriteOncePod] { try self.requireOnlyUser(record) }
                try self.write(record, of: volume, podUID: pod.metadata.uid)
            }
        }
        do {
            try await publish()
        } catch let error where isNew && (error as? CRIError)?.isUncertain != true {
            var refused = record
            refused.isRefused = true
            try await FileThreads.run { [refused] in try self.write(refused, of: volume, podUID: pod.metadata.uid) }
            throw error
        }
    }

    /// The scheduler does not see a pod that was deleted by force and still runs. Blocking.
    private func requireOnlyUser(_ record: CSIRecord) throws {
        guard try record.otherUsers(below: self.root).allSatisfy(\.isRefused) else {
            throw OperationError("volume uses the ReadWriteOncePod access mode and is already in use by another pod")
        }
    }

    /// Writes a record, and makes the directories that the driver expects. Blocking.
    private func write(_ record: CSIRecord, of volume: CSIVolume, podUID: String) throws {
        let paths = CSIPaths(root: self.root)
        let own = try ConfinedDirectory(creating: paths.directory(ofPod: podUID), mode: 0o750)
        try record.write(in: own.makeDirectory(paths.directory(volume, pod: podUID), mode: 0o750))
        let shared = try ConfinedDirectory(creating: paths.shared, mode: 0o750)
        // The driver itself creates a block volume's target: a file that the device is mounted on.
        if volume.isBlock { try shared.makeDirectory(Files.parent(record.target), mode: 0o750) }
        if !record.staging.isEmpty { try shared.makeDirectory(record.staging, mode: 0o750) }
    }

    /// Applies the pod's `fsGroup`. Blocking.
    private func giveToGroup(_ record: CSIRecord, of pod: CoreV1.Pod) throws -> VolumeOwnership.Outcome {
        // On the default class, `fsGroup` is applied only once. PostgreSQL does not start if its modes are widened.
        let isOwn = record.driver == LocalCSIDriver.name
        guard let ownership = VolumeOwnership(of: pod, fallback: isOwn ? .once : .always) else { return .done }
        let others = try isOwn ? record.otherUsers(below: self.root) : []
        let table = others.isEmpty ? nil : try self.system.mountTable()
        return try ownership.apply(to: record.target, isInUse: others.contains { table?.entry(at: $0.target) != nil })
    }

    /// Returns the tokens that a driver wants, as JSON; nil if it wants none.
    private static func tokens(_ requests: [StorageV1.TokenRequest], from tokens: TokenSource) async throws -> String? {
        guard !requests.isEmpty else { return nil }
        var byAudience: JSONObject = [:]
        for request in requests.sorted(by: { $0.audience < $1.audience }) {
            let token = try await tokens(
                CoreV1.ServiceAccountTokenProjection {
                    $0.audience = request.audience
                    $0.expirationSeconds = request.expirationSeconds
                }
            )
            let expiration = TimeText.encode(seconds: token.expiration.seconds)
            byAudience[request.audience] = ["token": .string(token.text), "expirationTimestamp": .string(expiration)]
        }
        return JSONValue.object(byAudience).text
    }

    private static func check(_ volume: CSIVolume, _ description: StorageV1.CSIDriver?) throws(OperationError) {
        let given = description?.spec.volumeLifecycleModes ?? []
        let modes = given.isEmpty ? [.persistent] : given
        let wanted: StorageV1.VolumeLifecycleMode = volume.isEphemeral ? .ephemeral : .persistent
        guard !modes.contains(wanted) else { return }
        let list = modes.map { "\"\($0)\"" }.joined(separator: " ")
        throw OperationError(
            "volume mode \"\(wanted)\" not supported by driver \(volume.driver) (only supports [\(list)])"
        )
    }

    /// True if the volume must first be attached to the node (`attachRequired`).
    private static func isAttached(_ volume: CSIVolume, _ description: StorageV1.CSIDriver?) -> Bool {
        !volume.isEphemeral && description?.spec.attachRequired ?? true
    }

    /// The publish context that the driver's controller returned on attaching the volume to this node; empty if the
    /// driver does not attach.
    private func publishContext(
        _ volume: CSIVolume,
        _ description: StorageV1.CSIDriver?
    ) async throws -> [String: String] {
        guard Self.isAttached(volume, description) else { return [:] }
        let attachment = try await self.cluster.requireAttachment(
            driver: volume.driver,
            handle: volume.handle,
            node: self.nodeName
        )
        guard attachment.status.attached else {
            let message = attachment.status.attachError?.message ?? "volume \(volume.handle) is not attached yet"
            guard attachment.status.attachError?.errorCode == Self.resourceExhausted,
                description?.spec.nodeAllocatableUpdatePeriodSeconds != nil
            else { throw OperationError(message) }
            // The scheduler must know the true count before it places the pod's replacement.
            await self.drivers.recount(volume.driver)
            throw OperationError(message, isAttachmentLimit: true)
        }
        return attachment.status.attachmentMetadata
    }

    private func stage(
        _ volume: CSIVolume,
        at path: String,
        on driver: CSIDrivers.Driver,
        context: [String: String],
        group: Int64?
    ) async throws {
        let secrets = try await self.secrets(volume.stageSecret, for: "Stage")
        try await driver.client.stage(
            CSI.NodeStageVolumeRequest {
                $0.volumeId = volume.handle
                $0.publishContext = context
                $0.stagingTargetPath = path
                $0.volumeCapability = volume.capability(of: driver, group: group)
                $0.secrets = secrets
                $0.volumeContext = volume.attributes
            }
        )
    }

    /// Returns a publish request with all that the driver is to know about the volume and the pod.
    private func publication(
        of volume: CSIVolume,
        for pod: CoreV1.Pod,
        _ spec: StorageV1.CSIDriverSpec?,
        tokens: String?
    ) async throws -> CSI.NodePublishVolumeRequest {
        var attributes = volume.attributes
        var secrets = try await self.secrets(volume.publishSecret, for: "Publish")
        if spec?.podInfoOnMount == true {
            attributes.merge(CSIVolume.podInformation(pod, isEphemeral: volume.isEphemeral)) { _, own in own }
        }
        if let tokens {
            // Drivers tend to log the attributes, so they may ask for the tokens among the secrets (KEP-5538).
            let key = "csi.storage.k8s.io/serviceAccount.tokens"
            if spec?.serviceAccountTokenInSecrets == true { secrets[key] = tokens } else { attributes[key] = tokens }
        }
        return CSI.NodePublishVolumeRequest {
            $0.volumeId = volume.handle
            $0.readonly = volume.isReadOnly
            $0.secrets = secrets
            $0.volumeContext = attributes
        }
    }

    /// - Parameter step: the driver's call that gets the Secret, without its prefix `Node`.
    func secrets(_ name: CSIVolume.SecretName?, for step: String) async throws -> [String: String] {
        guard let name else { return [:] }
        guard let secret = try await self.cluster.secret(name.name, namespace: name.namespace) else {
            throw OperationError(
                "fetching Node\(step)SecretRef \(name.namespace)/\(name.name) failed: kubernetes.io/csi: failed to "
                    + "find the secret \(name.name) in the namespace \(name.namespace) with error: "
                    + "secrets \"\(name.name)\" not found"
            )
        }
        return secret.data.mapValues { String(decoding: $0, as: UTF8.self) }
    }

    /// True if the volume's files are given to a pod's `fsGroup` (`fsGroupPolicy`).
    private static func takesGroup(_ volume: CSIVolume, _ description: StorageV1.CSIDriver?) -> Bool {
        guard !volume.isReadOnly, !volume.isBlock else { return false }
        switch description?.spec.fsGroupPolicy {
        case .noneValue: return false
        case .file: return true
        default:
            return !volume.fsType.isEmpty
                && volume.accessModes.contains { [.readWriteOnce, .readWriteOncePod].contains($0) }
        }
    }

    // MARK: Unmounting

    /// Unpublishes all volumes of a pod, and unstages those that no other pod uses.
    /// - Parameter directory: the pod's directory.
    func unmountAll(ofPod directory: String) async throws {
        let found = try await FileThreads.run { try CSIRecord.all(ofPod: directory) }
        try await found.tryEach { place, record in
            try await self.lock.with(record.lockKey) {
                try await self.unpublish(record)
                try await self.unstageUnlessShared(record)
                // The record is removed last. Until then the node reports the volume in use, and failures are retried.
                try await FileThreads.run { try Files.removeTree(place) }
            }
        }
    }

    private func unpublish(_ record: CSIRecord) async throws {
        do {
            try await self.drivers.driver(record.driver).client.unpublish(volume: record.handle, at: record.target)
        } catch _ where record.isRefused {
            // The driver may not know the volume, or be away. `clear` makes sure that nothing is mounted.
        }
        try await self.clear(record.target)
    }

    private func unstageUnlessShared(_ record: CSIRecord) async throws {
        guard !record.staging.isEmpty,
            try await FileThreads.run({ try record.otherUsers(below: self.root).isEmpty })
        else { return }
        do {
            try await self.drivers.driver(record.driver).client.unstage(volume: record.handle, at: record.staging)
        } catch let error where record.isRefused && (error as? CRIError)?.isUncertain != true {
            // The driver may not know a volume that it has refused. Only a clear answer counts, as it may be staged.
        }
        try await self.clear(record.staging)
    }

    /// Removes the mount point that a driver left behind. Throws if anything is still mounted there.
    private func clear(_ path: String) async throws {
        let system = self.system
        try await FileThreads.run {
            guard try system.mountTable().entries(below: path).isEmpty else {
                throw OperationError("\(path) is still mounted")
            }
            if Files.kind(of: path) == .directory {
                try Files.removeDirectory(path)
            } else {
                try Files.remove(path)
            }
        }
    }
}

/// The paths of CSI volumes, in the kubelet's standard layout.
struct CSIPaths: Hashable, Sendable {
    /// The kubelet's root directory.
    let root: String

    /// The directory for files that belong to no single pod.
    var shared: String { "\(self.root)/plugins/kubernetes.io/csi" }

    func directory(ofPod uid: String) -> String { "\(self.root)/pods/\(uid)" }

    /// A volume's staging path, shared by all pods.
    func staging(_ volume: CSIVolume) -> String {
        if volume.isBlock { return "\(self.shared)/volumeDevices/staging/\(volume.name)" }
        return "\(self.shared)/\(volume.driver)/\(HashName.sha256(volume.handle))/globalmount"
    }

    /// The directory of a pod's volume, which holds the record of it.
    func directory(_ volume: CSIVolume, pod: String) -> String {
        let kind = volume.isBlock ? "volumeDevices" : "volumes"
        return "\(self.directory(ofPod: pod))/\(kind)/kubernetes.io~csi/\(volume.name)"
    }

    /// The target path at which the volume is published for the pod.
    func target(_ volume: CSIVolume, pod: String) -> String {
        if volume.isBlock {
            return "\(self.shared)/volumeDevices/publish/\(volume.name)/\(pod)"
        }
        return self.directory(volume, pod: pod) + "/mount"
    }
}
