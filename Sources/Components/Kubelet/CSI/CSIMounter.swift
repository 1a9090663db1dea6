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
    let staging: CSIStaging
    /// Returns false once the pod no longer needs its volumes.
    var isWanted: @Sendable () -> Bool = { true }

    /// The gRPC status code of an attachment for which the node has no room.
    private static let resourceExhausted: Int32 = 8

    init(drivers: CSIDrivers, cluster: any PodCluster, system: any SystemCalls, nodeName: String, root: String) {
        self.drivers = drivers
        self.cluster = cluster
        self.system = system
        self.nodeName = nodeName
        self.root = root
        self.staging = CSIStaging(drivers: drivers, system: system, paths: CSIPaths(root: root), lock: self.lock)
    }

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
                if let staged = StagedVolume(record, paths), !isMounted {
                    try await self.stage(volume, as: staged, on: driver, context: context, group: group)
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
        } catch {
            if isNew, (error as? CRIError)?.isUncertain != true {
                var refused = record
                refused.isRefused = true
                try await FileThreads.run { [refused] in try self.write(refused, of: volume, podUID: pod.metadata.uid) }
            }
            throw volume.isBlock && error is CRIError ? MountStepError(.podDevice, "\(error)") : error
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
        // The driver itself creates a block volume's target: a file that the device is mounted on.
        if volume.isBlock { try paths.makeSharedDirectory(Files.parent(record.target)) }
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
        as staged: StagedVolume,
        on driver: CSIDrivers.Driver,
        context: [String: String],
        group: Int64?
    ) async throws {
        do {
            try await self.staging.stage(staged) {
                let secrets = try await self.secrets(volume.stageSecret, for: "Stage")
                try await driver.client.stage(
                    CSI.NodeStageVolumeRequest {
                        $0.volumeId = volume.handle
                        $0.publishContext = context
                        $0.stagingTargetPath = staged.path
                        $0.volumeCapability = volume.capability(of: driver, group: group)
                        $0.secrets = secrets
                        $0.volumeContext = volume.attributes
                    }
                )
            }
        } catch {
            throw MountStepError(volume.isBlock ? .blockDevice : .device, "\(error)")
        }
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

    /// Unpublishes all volumes of a pod. Those that no other pod uses are then unstaged in the background.
    /// - Parameter directory: the pod's directory.
    func unmountAll(ofPod directory: String) async throws {
        let found = try await FileThreads.run { try CSIRecord.all(ofPod: directory) }
        try await found.tryEach { place, record in
            try await self.lock.with(record.lockKey) {
                try await self.unpublish(record)
                // The record is removed last. Until then the node reports the volume in use, and failures are retried.
                let removeRecord = { try await FileThreads.run { try Files.removeTree(place) } }
                guard let staged = StagedVolume(record, CSIPaths(root: self.root)) else {
                    return try await removeRecord()
                }
                try await self.staging.release(staged, removeRecord: removeRecord)
            }
        }
    }

    private func unpublish(_ record: CSIRecord) async throws {
        let clear = { try await FileThreads.run { try self.system.removeMountPoint(record.target) } }
        // A driver that has never published the volume is needed only if it has left something behind.
        if record.isRefused, (try? await clear()) != nil { return }
        try await self.drivers.driver(record.driver).client.unpublish(volume: record.handle, at: record.target)
        try await clear()
    }
}

extension SystemCalls {
    /// Removes the mount point that a driver has left behind. Throws if anything is still mounted there. Blocking.
    func removeMountPoint(_ path: String) throws {
        guard try self.mountTable().entries(below: path).isEmpty else {
            throw OperationError("\(path) is still mounted")
        }
        if Files.kind(of: path) == .directory {
            try Files.removeDirectory(path)
        } else {
            try Files.remove(path)
        }
    }
}

/// The paths of CSI volumes, in the kubelet's standard layout.
struct CSIPaths: Hashable, Sendable {
    /// The kubelet's root directory.
    let root: String

    /// The directory for files that belong to no single pod.
    var shared: String { "\(self.root)/plugins/kubernetes.io/csi" }

    /// Makes a directory below `shared`. Blocking.
    func makeSharedDirectory(_ path: String) throws {
        try ConfinedDirectory(creating: self.shared, mode: 0o750).makeDirectory(path, mode: 0o750)
    }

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
