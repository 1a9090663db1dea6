internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The way in which a deleted PVC gets its data back.
enum ClaimRecovery {
    /// It had no volume.
    case unbound
    /// Its node may still keep the data of its local volume.
    case kept(volume: String, node: String)
    /// Its volume still exists, or may.
    case retained(volume: String, formerUID: String)
    /// The provisioner has deleted its volume.
    case lost(volume: String)

    private static let bindingAnnotations = [
        "pv.kubernetes.io/", "volume.kubernetes.io/", VolumeAnnotation.betaStorageProvisioner,
        "local.martlet.io/",
    ]
    private static let bindingTimeout = Duration.seconds(60)

    /// - Parameter revision: one at which the claim existed.
    /// - Throws: `CommandError` if its retained volume has to come back first.
    init(_ deleted: Manifest, at revision: Int64, _ session: Session) async throws {
        let changes = try await Self.changes(to: deleted, since: revision, session)
        let claim = Self.lastHolder(ofDataOf: deleted, in: changes)
        let annotations = claim.metadata.annotations
        // The claim may have been waiting for the data of an even earlier one.
        if claim.spec.volumeName.isEmpty, let volume = annotations[LocalCSIDriver.formerVolumeKey],
            let node = annotations[VolumeAnnotation.selectedNode]
        {
            self = .kept(volume: volume, node: node)
            return
        }
        // The API does not validate this field. A name that would need quoting in a command is that of no volume.
        let name = claim.spec.volumeName
        guard !name.isEmpty, TerminalText.quoted(name) == name, !name.hasPrefix("-"), !name.contains("/") else {
            self = .unbound
            return
        }
        let isLocal = annotations[VolumeAnnotation.storageProvisioner] == LocalCSIDriver.name
        var node = isLocal ? annotations[VolumeAnnotation.selectedNode] : nil
        var isReclaimed = node != nil
        do {
            let query = ObjectSelection.Query(ServedResource(CoreV1.PersistentVolume.self), ObjectKey(name: name))
            let present = try await session.find(query.request)
            let last = present == nil ? try await session.changes(query, count: 1) { _ in true }.last : nil
            let volume = (present ?? last?.subject.json).map(CoreV1.PersistentVolume.init(viewing:))
            isReclaimed = volume.map { $0.spec.persistentVolumeReclaimPolicy == .delete } ?? true
            // The history may have dropped the volume's versions. The claim then still names its node.
            if let volume { node = volume.localNode }
            guard isReclaimed || present != nil else {
                let command = "\(ClientProgram.name) undo pv/\(name)"
                throw CommandError("\(claim.title) needs its retained volume; first run `\(command)`")
            }
        } catch let error as StatusError where error.isForbidden {
            // A tenant cannot read volumes. The provisioner notices if a local one was retained.
        }
        if isReclaimed {
            self = node.map { .kept(volume: name, node: $0) } ?? .lost(volume: name)
        } else {
            self = .retained(volume: name, formerUID: claim.uid)
        }
    }

    private static func changes(to claim: Manifest, since revision: Int64, _ session: Session) async throws
        -> [PastChange]
    {
        let query = ObjectSelection.Query(claim.resource, claim.key)
        return try await session.changes(query, since: revision, count: .max) { _ in true }
    }

    /// Returns the latest version of a claim that leads to its data. The claim may have been bound only by one of the
    /// later changes, and each undo hands the volume to another claim.
    private static func lastHolder(ofDataOf claim: Manifest, in changes: [PastChange]) -> CoreV1.PersistentVolumeClaim {
        var holder = CoreV1.PersistentVolumeClaim(viewing: claim.json)
        for later in changes.map({ CoreV1.PersistentVolumeClaim(viewing: $0.subject.json) }) {
            let isHeir = later.dataVolume != nil && later.dataVolume == holder.dataVolume
            if isHeir || later.uid == holder.uid { holder = later }
        }
        return holder
    }

    /// Throws if a claim with other data has taken the place of a deleted one, since its volume cannot be exchanged.
    /// - Parameter revision: one at which the former claim existed.
    static func checkHasNoSuccessor(_ former: Manifest, at revision: Int64, _ session: Session) async throws {
        let changes = try await Self.changes(to: former, since: revision, session)
        guard let creation = changes.last(where: { $0.previous == nil }) else { return }
        let holder = Self.lastHolder(ofDataOf: former, in: changes)
        guard holder.dataVolume != nil, holder.uid != creation.subject.uid else { return }
        // The advice to delete a claim must not be given about another tenant's.
        try await session.checkTenant(of: former, at: revision)
        throw CommandError(
            "\(former.title) has been made anew. To get the data of the former one back, scale its workload to 0, "
                + "save what you need from the new PVC and delete it, and run "
                + "`\(ClientProgram.name) undo \(former.title) --to \(revision) -n \(former.namespace ?? "")`"
        )
    }

    /// Gives a version of a claim the volume of another, and the annotations that go with it.
    static func copyBinding(from source: CoreV1.PersistentVolumeClaim, to claim: inout CoreV1.PersistentVolumeClaim) {
        let keys = Array(claim.metadata.annotations.keys) + source.metadata.annotations.keys
        for key in keys where Self.bindingAnnotations.contains(where: key.hasPrefix) {
            claim.metadata.annotations[key] = source.metadata.annotations[key]
        }
        claim.spec.volumeName = source.spec.volumeName
    }

    /// Makes the deleted claim fit to be created again.
    func prepare(_ claim: inout CoreV1.PersistentVolumeClaim) {
        let wanted = claim.spec.volumeName
        Self.copyBinding(from: CoreV1.PersistentVolumeClaim(), to: &claim)
        switch self {
        case .unbound: claim.spec.volumeName = wanted
        case .retained(let volume, _): claim.spec.volumeName = volume
        case .lost: break
        case .kept(let volume, let node):
            claim.metadata.annotations[LocalCSIDriver.formerVolumeKey] = volume
            claim.metadata.annotations[VolumeAnnotation.selectedNode] = node
        }
    }

    /// Binds the new claim to its data, and waits for that.
    /// - Throws: `CommandError` unless the claim has its data.
    func bind(_ claim: Manifest, _ session: Session) async throws {
        switch self {
        case .unbound: return
        case .lost(let volume):
            throw CommandError(
                "\(claim.title) gets an empty volume, since \(volume) was deleted. Only a backup has its data"
            )
        case .kept: break
        case .retained(let volume, let formerUID): try await Self.release(volume, from: formerUID, for: claim, session)
        }
        let isBound = try await session.waiting(for: "\(claim.title) to be bound", limit: Self.bindingTimeout) {
            try await Self.awaitBinding(of: claim, session)
            return true
        }
        guard isBound == nil else { return }
        throw Self.failure(of: claim, "see `\(ClientProgram.name) why \(claim.title) -n \(claim.namespace ?? "")`")
    }

    private static func failure(of claim: Manifest, _ reason: String) -> CommandError {
        CommandError("\(claim.title) does not have its data: \(TerminalText.clean(reason))")
    }

    private static func release(_ name: String, from uid: String, for claim: Manifest, _ session: Session) async throws
    {
        do {
            var volume = try await session.client.get(CoreV1.PersistentVolume.self, name: name)
            guard volume.spec.claimRef?.uid == uid else { return }
            volume.spec.claimRef?.uid = claim.uid
            try await session.client.update(volume)
        } catch let error as StatusError where error.isForbidden || error.isConflict {
            let command = #"\#(ClientProgram.name) patch pv \#(name) -p '{"spec":{"claimRef":{"uid":null}}}'"#
            throw CommandError("\(claim.title) has its data once an administrator has run: \(command)")
        }
    }

    /// Waits until a claim is bound. It polls, since a tenant may lack the right to watch, or to read events.
    /// - Throws: `CommandError` with the provisioner's error.
    private static func awaitBinding(of claim: Manifest, _ session: Session) async throws {
        let failures = ListOptions(fieldSelector: "involvedObject.uid=\(claim.uid),reason=ProvisioningFailed")
        while true {
            let present = CoreV1.PersistentVolumeClaim(viewing: try await session.client.json(claim.request(.get)))
            guard present.status.phase != .bound else { return }
            let events = try? await session.client.list(CoreV1.Event.self, namespace: claim.namespace, failures)
            if let message = events?.items.last?.message {
                throw Self.failure(of: claim, message.cut(at: "desc = ").tail ?? message)
            }
            try await SystemWallClock().sleep(for: .milliseconds(100))
        }
    }
}

extension CoreV1.PersistentVolumeClaim {
    /// The volume that has its data: its own, or the deleted one for whose data it waits.
    var dataVolume: String? {
        self.spec.volumeName.nonEmpty ?? self.metadata.annotations[LocalCSIDriver.formerVolumeKey]
    }
}
