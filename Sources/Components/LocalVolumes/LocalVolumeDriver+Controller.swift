internal import Core
internal import Linux
internal import RPC
internal import VolumeCopies

/// CSI's Controller service, for the volumes of this node.
extension LocalVolumeDriver {
    /// The size of a volume whose request gives none.
    private static let defaultBytes: Int64 = 1 << 30

    func serveController(on router: GRPCRouter) {
        typealias Service = CSI.ControllerService
        router.register(Service.createVolume) { request, _ in try await self.create(request) }
        router.register(Service.createSnapshot) { request, _ in try await self.create(request) }
        router.register(Service.controllerExpandVolume) { request, _ in try await self.expand(request) }
        router.register(Service.validateVolumeCapabilities) { request, _ in try await self.validate(request) }
        router.register(Service.deleteVolume) { request, _ in
            try await self.delete(
                self.item(.volume, request.volumeId),
                of: request.secrets[LocalCSIDriver.lastClaimKey]
            )
            return CSI.DeleteVolumeResponse()
        }
        router.register(Service.deleteSnapshot) { request, _ in
            try await self.delete(self.item(.snapshot, request.snapshotId))
            return CSI.DeleteSnapshotResponse()
        }
        router.register(Service.controllerGetCapabilities) { _, _ in
            let types: [CSI.ControllerServiceCapability.RPC.TypeValue] = [
                .createDeleteVolume, .createDeleteSnapshot, .cloneVolume, .expandVolume, .singleNodeMultiWriter,
            ]
            return CSI.ControllerGetCapabilitiesResponse {
                $0.capabilities = types.map { type in CSI.ControllerServiceCapability { $0.rpc.type = type } }
            }
        }
    }

    func create(_ request: CSI.CreateVolumeRequest) async throws -> CSI.CreateVolumeResponse {
        let item = try self.item(.volume, request.name)
        var parameters = request.parameters
        let former = parameters.removeValue(forKey: LocalCSIDriver.formerVolumeKey)
        let names = [LocalCSIDriver.claimKeys.namespace, LocalCSIDriver.claimKeys.name].compactMap { parameters[$0] }
        let tenant = parameters[LocalCSIDriver.tenantParameter] ?? ""
        let owner = VolumeOwner(claim: names.joined(separator: "/"), tenant: tenant)
        try Self.check(request.volumeCapabilities)
        try Self.check(parameters: parameters)
        let requisite = request.accessibilityRequirements.requisite
        guard requisite.isEmpty || requisite.contains(where: { $0.segments == self.topology.segments }) else {
            throw GRPCStatus(.resourceExhausted, "node \(self.configuration.nodeName) is not in the requisite topology")
        }
        let source = try self.source(request.volumeContentSource)
        let size = try Self.size(request.capacityRange) ?? (source == nil ? Self.defaultBytes : nil)
        if former == nil { try? await self.sweeper.makeRoom(for: item, copying: source) }
        let record = try await self.operations.run(writing: item, reading: source, isLengthy: source != nil) {
            guard former == nil else {
                try self.recover(item, for: owner, as: request.parameters)
                return try self.store.expand(item, toBytes: size ?? 0)
            }
            if let record = try self.recordOfOtherCopy(of: item) { return record }
            if let source { try self.checkIsCurrent(source, as: request.parameters, toMake: item) }
            return try self.store.create(item, sizeBytes: size, from: source, owner: owner)
        }
        return CSI.CreateVolumeResponse {
            $0.volume.volumeId = item.id
            $0.volume.capacityBytes = record.sizeBytes
            $0.volume.volumeContext = [VolumeBinding.generationKey: "\(record.generation)"]
            $0.volume.accessibleTopology = [self.topology]
            if source != nil { $0.volume.contentSource = request.volumeContentSource }
        }
    }

    /// A restored store may ask again for a volume that has been made since its backup, and then deleted or moved. An
    /// empty one must not take its place. The volume's reconciler finds its data, once it has a PersistentVolume.
    private func recordOfOtherCopy(of item: VolumeStoreItem) throws -> VolumeRecord? {
        guard !Files.exists(item.recordPath) else { return nil }
        let places = CopyPlace.ofExistingVolume.lazy.filter { $0 != .live }
        return try places.compactMap { try self.shelves.item(item.id, at: $0).record() }.first
    }

    /// Throws if a clone or a snapshot that is still to be made would get the rows of an outdated volume.
    private func checkIsCurrent(
        _ source: VolumeStoreItem,
        as parameters: [String: String],
        toMake item: VolumeStoreItem
    ) throws {
        guard let generation = parameters[VolumeBinding.sourceGenerationParameter].flatMap({ Int64($0) }),
            !Files.exists(item.recordPath)
        else { return }
        try self.store.checkIsCurrent(source, generation: generation)
    }

    /// Makes the kept copy of a deleted volume live again, for a claim of the same owner.
    private func recover(_ item: VolumeStoreItem, for owner: VolumeOwner, as parameters: [String: String]) throws {
        // The controllers of earlier versions ask for another ID, under which no backup would find the volume.
        guard parameters[LocalCSIDriver.formerVolumeKey] == item.id else {
            throw GRPCStatus(.invalidArgument, "a revived volume keeps its ID, so the control plane must be upgraded")
        }
        let recoveredBy = parameters[VolumeBinding.claimUIDParameter] ?? ""
        guard recoveredBy.isEmpty || (try? item.record())?.recoveredBy != recoveredBy else { return }
        let copies = try self.shelves.copies(of: item.id)
        guard let kept = copies[.kept], kept.owner.admits(owner) else {
            throw self.absence(of: item.id, for: owner, among: copies)
        }
        try self.shelves.edit(self.shelves.item(item.id, at: .kept)) {
            $0.owner = owner
            $0.recoveredBy = recoveredBy
        }
        try self.shelves.carryOut(CopyOrder(.activate(generation: kept.nextGeneration), for: kept), on: copies)
    }

    /// Returns the error for a deleted volume that cannot be recovered, with the reason if its owner may know that.
    private func absence(of id: String, for owner: VolumeOwner, among copies: [VolumeCopy]) -> GRPCStatus {
        // The claim may be of another namespace of that name, to which a person has handed the data.
        let own = copies.filter { $0.owner.claim == owner.claim || $0.generation == VolumeCopy.unknownGeneration }
        guard !own.contains(where: \.hasData) else {
            let advice = "delete this claim, and have an administrator see `martlet volume list`"
            return GRPCStatus(.failedPrecondition, "the volume \(id) has data that only a person can choose: \(advice)")
        }
        let displaced = DisplacedVolumes.entries(in: self.shelves.directory(of: .kept))
        var reason = ""
        if displaced.contains(where: { $0.volume == id && $0.claim == owner.claim }) {
            reason = ", because their node had to make room"
        } else if !self.configuration.keepsDeleted {
            reason = ", because their node has --keep-deleted-volumes false"
        }
        let advice = "for an empty volume, remove the claim's annotation \(LocalCSIDriver.formerVolumeKey)"
        return GRPCStatus(.notFound, "the data of the deleted volume \(id) are no longer kept\(reason): \(advice)")
    }

    func create(_ request: CSI.CreateSnapshotRequest) async throws -> CSI.CreateSnapshotResponse {
        let item = try self.item(.snapshot, request.name)
        let source = try self.item(.volume, request.sourceVolumeId)
        try Self.check(parameters: request.parameters)
        let record = try await self.operations.run(writing: item, reading: source, isLengthy: true) {
            try self.checkIsCurrent(source, as: request.parameters, toMake: item)
            return try self.store.create(item, sizeBytes: nil, from: source)
        }
        let created = Instant(nanosecondsSinceEpoch: record.created)
        return CSI.CreateSnapshotResponse {
            $0.snapshot.snapshotId = item.id
            $0.snapshot.sourceVolumeId = source.id
            $0.snapshot.sizeBytes = record.sizeBytes
            $0.snapshot.creationTime.seconds = created.secondsSinceEpoch
            $0.snapshot.creationTime.nanos = created.nanosecondOfSecond
            $0.snapshot.readyToUse = true
        }
    }

    func expand(_ request: CSI.ControllerExpandVolumeRequest) async throws -> CSI.ControllerExpandVolumeResponse {
        let item = try self.item(.volume, request.volumeId)
        guard let size = try Self.size(request.capacityRange) else {
            throw GRPCStatus(.invalidArgument, "capacity range missing in request")
        }
        let record = try await self.operations.run(writing: item) { try self.store.expand(item, toBytes: size) }
        return CSI.ControllerExpandVolumeResponse { $0.capacityBytes = record.sizeBytes }
    }

    /// - Parameter claim: a volume's last PVC; nil if that is unknown.
    func delete(_ item: VolumeStoreItem, of claim: String? = nil) async throws {
        try await self.operations.run(writing: item, isLengthy: true) {
            try item.kind == .volume ? self.keep(item, of: claim) : self.store.delete(item)
        }
        self.refusedDeletions.remove(item.id)
        self.deletions.continuation.yield()
    }

    /// Takes a volume out of use. It is erased at once if it has no claim or has been handed to another, whose data
    /// the first one must not get, or if the disk is too full to note its deletion.
    private func keep(_ item: VolumeStoreItem, of claim: String?) throws {
        let copies = try self.shelves.copies(of: item.id).map { $0.held(self.isMoving(item.id)) }
        guard copies.mayBeDeleted else { throw GRPCStatus(.aborted, "\(item.title) is moving to another node") }
        guard let live = copies[.live] else { return try self.store.delete(item) }
        if live.isInUse { self.refusedDeletions.add(item.id, now: self.clock.steady()) }
        let isOwn = !live.owner.claim.isEmpty && [nil, live.owner.claim].contains(claim)
        // Without a claim, data that have no record are a clone that was given up.
        let isDamaged = live.generation == VolumeCopy.unknownGeneration && claim != nil
        guard isOwn || isDamaged else { return try self.shelves.carryOut(CopyOrder(.erase, for: live), on: copies) }
        do {
            try self.shelves.carryOut(CopyOrder(.keep, for: live), on: copies)
        } catch let error as SyscallError where error.isForLackOfSpace {
            try self.store.delete(item)
            self.sweeper.noteDisplacement(of: live)
        }
    }

    private func validate(
        _ request: CSI.ValidateVolumeCapabilitiesRequest
    ) async throws -> CSI.ValidateVolumeCapabilitiesResponse {
        let item = try self.item(.volume, request.volumeId)
        _ = try await self.operations.run(reading: item) { try item.requiredRecord() }
        do {
            try Self.check(request.volumeCapabilities)
        } catch {
            return CSI.ValidateVolumeCapabilitiesResponse { $0.message = error.message }
        }
        return CSI.ValidateVolumeCapabilitiesResponse { $0.confirmed.volumeCapabilities = request.volumeCapabilities }
    }

    private func source(_ source: CSI.VolumeContentSource) throws -> VolumeStoreItem? {
        if !source.snapshot.snapshotId.isEmpty { return try self.item(.snapshot, source.snapshot.snapshotId) }
        return source.volume.volumeId.isEmpty ? nil : try self.item(.volume, source.volume.volumeId)
    }

    /// Returns the size for a capacity range; nil if the range specifies none.
    private static func size(_ range: CSI.CapacityRange) throws(GRPCStatus) -> Int64? {
        let least = range.requiredBytes
        let most = range.limitBytes
        guard least >= 0, most == 0 || most >= least else {
            throw GRPCStatus(.outOfRange, "no size is between \(least) and \(most) bytes")
        }
        return [least, most].first { $0 > 0 }
    }

    private static func check(_ capabilities: [CSI.VolumeCapability]) throws(GRPCStatus) {
        guard !capabilities.isEmpty else {
            throw GRPCStatus(.invalidArgument, "volume capabilities missing in request")
        }
        for capability in capabilities { _ = try capability.mountFlags() }
    }

    /// Rejects parameters. The driver has none, and ignoring one would hide that it has no effect.
    private static func check(parameters: [String: String]) throws(GRPCStatus) {
        guard let name = parameters.keys.filter({ !$0.hasPrefix("csi.storage.k8s.io/") }).min() else { return }
        throw GRPCStatus(.invalidArgument, "unknown parameter \"\(name)\"")
    }
}
