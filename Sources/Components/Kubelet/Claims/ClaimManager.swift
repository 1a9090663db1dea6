internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Synchronization
internal import Wire

/// The DRA manager: has drivers prepare a ResourceClaim before the first pod that uses it starts here, and unprepare it
/// after the last has ended. Every call may be repeated.
///
/// State: `Mutex`. Work on one claim takes turns; a driver that hangs holds up only its own claims.
final class ClaimManager: Sendable {
    typealias Lookup = @Sendable (ObjectKey) async throws -> ResourceV1beta1.ResourceClaim

    let drivers: DRADrivers
    private let directory: String
    private let lookup: Lookup
    /// The records, by claim UID.
    private let records: Mutex<[String: ClaimRecord]>
    /// The lock of each claim, by its UID.
    private let turns = KeyedLock()

    /// Reads the records of an earlier run. Blocking.
    init(directory: String, drivers: DRADrivers, lookup: @escaping Lookup) throws {
        self.drivers = drivers
        self.directory = directory
        self.lookup = lookup
        self.records = Mutex(try ClaimRecord.all(in: directory))
    }

    /// Prepares all claims that a pod's containers use.
    /// - Returns: their devices, by the names of the entries in `spec.resourceClaims`.
    @discardableResult
    func prepare(_ pod: CoreV1.Pod) async throws -> [String: [DRAPluginAPI.Device]] {
        let used = Set((pod.spec.initContainers + pod.spec.containers).flatMap(\.resources.claims).map(\.name))
        var devices: [String: [DRAPluginAPI.Device]] = [:]
        for entry in pod.spec.resourceClaims {
            let reference = ResourceClaims.reference(entry, of: pod)
            guard reference != .pending else { throw OperationError(ResourceClaims.notCreated(for: pod)) }
            guard let name = reference.name else { continue }
            if let known = self.prepared(name, for: pod) {
                devices[entry.name] = known
                continue
            }
            let claim = try await self.claim(name, of: pod, isGenerated: reference == .generated(name))
            guard used.contains(entry.name) else { continue }
            devices[entry.name] = try await self.turns.with(claim.metadata.uid) {
                try await self.prepare(ClaimRecord(claim), for: pod.metadata.uid)
            }
        }
        return devices
    }

    /// The CDI names of a container's devices, which are prepared if they are not yet.
    func cdiDevices(of container: CoreV1.Container, in pod: CoreV1.Pod) async throws -> [String] {
        guard !container.resources.claims.isEmpty else { return [] }
        let devices = try await self.prepare(pod)
        return container.resources.claims.flatMap { use in
            (devices[use.name] ?? []).filter {
                use.request.isEmpty || $0.requestNames.isEmpty || $0.requestNames.contains(use.request)
            }.flatMap(\.cdiDeviceIds)
        }
    }

    /// Ends the use of claims by pods, and unprepares those that no other pod uses.
    /// - Throws: the first failure, after all claims have been tried.
    func release(where hasEnded: (_ podUID: String) -> Bool) async throws {
        var failure: (any Error)?
        for (uid, record) in self.records.withLock({ $0 }).sorted(by: { $0.key < $1.key }) {
            let ended = record.pods.filter(hasEnded)
            guard !ended.isEmpty else { continue }
            do {
                try await self.turns.with(uid) { try await self.release(uid, from: ended) }
            } catch {
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
    }

    private func prepared(_ name: String, for pod: CoreV1.Pod) -> [DRAPluginAPI.Device]? {
        self.records.withLock { $0 }.values.first { $0.reference.name == name && $0.pods.contains(pod.metadata.uid) }?
            .prepared
    }

    private func claim(
        _ name: String,
        of pod: CoreV1.Pod,
        isGenerated: Bool
    ) async throws -> ResourceV1beta1.ResourceClaim {
        let claim: ResourceV1beta1.ResourceClaim
        do {
            claim = try await self.lookup(ObjectKey(namespace: pod.metadata.namespace, name: name))
        } catch {
            throw OperationError("fetch ResourceClaim \(name): \(error)")
        }
        if isGenerated, let fault = ResourceClaims.ownerFault(of: claim, for: pod) { throw OperationError(fault) }
        guard claim.isReserved(for: pod) else {
            let (user, used) = ("\(pod.metadata.name)(\(pod.metadata.uid))", "\(name)(\(claim.metadata.uid))")
            throw OperationError("pod \(user) is not allowed to use ResourceClaim \(used)")
        }
        return claim
    }

    private func prepare(_ wanted: ClaimRecord, for pod: String) async throws -> [DRAPluginAPI.Device] {
        let uid = wanted.reference.uid
        let records = self.records.withLock { $0 }
        // The scheduler reallocates devices once their pod's status is final, which is before they are unprepared.
        for other in records.values {
            let isInTheWay =
                other.reference.uid == uid
                ? other.devices != wanted.devices : !other.devices.isDisjoint(with: wanted.devices)
            guard isInTheWay else { continue }
            let name = "\(other.reference.namespace)/\(other.reference.name)"
            throw OperationError("devices are still prepared for an earlier allocation, of ResourceClaim \(name)")
        }
        var record = records[uid] ?? wanted
        if record.pods.insert(pod).inserted { try await self.save(record) }
        if let devices = record.prepared { return devices }
        var devices: [DRAPluginAPI.Device] = []
        for driver in record.drivers { devices += try await self.drivers.prepare(record.reference, by: driver) }
        self.records.withLock { [devices] in $0[uid]?.prepared = devices }
        return devices
    }

    private func release(_ uid: String, from pods: Set<String>) async throws {
        guard var record = self.records.withLock({ $0[uid] }) else { return }
        record.pods.subtract(pods)
        if record.pods.isEmpty {
            // If only some drivers unprepare it, all are asked again for the next pod.
            self.records.withLock { $0[uid]?.prepared = nil }
            for driver in record.drivers { try await self.drivers.unprepare(record.reference, by: driver) }
        }
        try await self.save(record)
    }

    private func save(_ record: ClaimRecord) async throws {
        try await FileThreads.run { try record.write(to: self.directory) }
        self.records.withLock { $0[record.reference.uid] = record.pods.isEmpty ? nil : record }
    }
}

extension ClaimManager {
    /// The manager of a kubelet; nil without the feature gate.
    static func make(_ context: KubeletContext, client: KubernetesClient?) throws -> ClaimManager? {
        guard context.configuration.features.has(.dynamicResourceAllocation), let client else { return nil }
        return try ClaimManager(
            directory: "\(context.configuration.rootDirectory)/dra_claims",
            drivers: DRADrivers(clock: context.clock, logger: context.logger)
        ) { try await client.get(namespace: $0.namespace, name: $0.name) }
    }
}
