internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Synchronization

/// The DRA manager: has drivers prepare a ResourceClaim before the first pod that uses it starts here, and unprepare it
/// after the last has ended. Every call may be repeated.
///
/// State: `Mutex`. Work on one claim takes turns; a driver that hangs holds up only its own claims.
final class ClaimManager: Sendable {
    typealias Lookup = @Sendable (ObjectKey) async throws -> ResourceV1.ResourceClaim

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

    /// Prepares all claims of a pod. One that no container uses may still matter, as that of a network interface does.
    func prepare(_ pod: CoreV1.Pod) async throws {
        let references = pod.spec.resourceClaims.map { ResourceClaims.reference($0, of: pod) }
        guard !references.contains(.pending) else { throw OperationError(ResourceClaims.notCreated(for: pod)) }
        for name in ResourceClaims.names(of: pod) where self.record(name, of: pod)?.isPrepared != true {
            let claim = try await self.claim(name, of: pod, isGenerated: references.contains(.generated(name)))
            try await self.turns.with(claim.metadata.uid) {
                try await self.prepare(ClaimRecord(claim), for: pod.metadata.uid)
            }
        }
    }

    /// The CDI names of a container's devices, which are prepared if they are not yet.
    func cdiDevices(of container: CoreV1.Container, in pod: CoreV1.Pod) async throws -> [String] {
        let uses = ClaimUse.all(of: container, in: pod)
        guard !uses.isEmpty else { return [] }
        try await self.prepare(pod)
        return uses.flatMap { self.devices(for: $0, in: pod) }.flatMap { $0.prepared.cdiDeviceIds }
    }

    /// The prepared devices that a container gets from a claim.
    func devices(for use: ClaimUse, in pod: CoreV1.Pod) -> [ClaimRecord.Device] {
        self.record(use.claim, of: pod)?.devices.filter { use.covers($0.prepared) } ?? []
    }

    /// The health of a container's prepared devices (KEP-4680).
    func health(of container: CoreV1.Container, in pod: CoreV1.Pod) -> [CoreV1.ResourceStatus] {
        ClaimUse.all(of: container, in: pod).compactMap { use in
            var seen: Set<String> = []
            let devices = self.devices(for: use, in: pod).compactMap { driver, device -> CoreV1.ResourceHealth? in
                var health = self.drivers.health(of: device, driver: driver)
                health.resourceID = device.cdiDeviceIds.first ?? "\(driver)/\(device.poolName)/\(device.deviceName)"
                return seen.insert(health.resourceID).inserted ? health : nil
            }
            guard let name = use.statusName, !devices.isEmpty else { return nil }
            return CoreV1.ResourceStatus {
                $0.name = CoreV1.ResourceName(rawValue: name)
                $0.resources = devices
            }
        }
    }

    /// The UIDs of the pods that use claims.
    var holders: Set<String> { Set(self.records.withLock { $0 }.values.flatMap(\.pods)) }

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

    private func record(_ name: String, of pod: CoreV1.Pod) -> ClaimRecord? {
        self.records.withLock { $0 }.values.first { $0.reference.name == name && $0.pods.contains(pod.metadata.uid) }
    }

    private func claim(
        _ name: String,
        of pod: CoreV1.Pod,
        isGenerated: Bool
    ) async throws -> ResourceV1.ResourceClaim {
        let claim: ResourceV1.ResourceClaim
        do {
            claim = try await self.lookup(ObjectKey(namespace: pod.metadata.namespace, name: name))
        } catch {
            throw OperationError("fetch ResourceClaim \(name): \(error)")
        }
        if isGenerated, let mismatch = ResourceClaims.ownerMismatch(of: claim, for: pod) {
            throw OperationError(mismatch)
        }
        guard claim.isReserved(for: pod) else {
            let user = "\(pod.metadata.name) (\(pod.metadata.uid))"
            let used = "\(name) (\(claim.metadata.uid))"
            throw OperationError("pod \(user) is not allowed to use ResourceClaim \(used)")
        }
        return claim
    }

    private func prepare(_ wanted: ClaimRecord, for pod: String) async throws {
        let uid = wanted.reference.uid
        let records = self.records.withLock { $0 }
        // After a pod was deleted by force, its claim can be made anew while drivers still have the old one.
        if let old = records.values.first(where: { $0.isPredecessor(of: wanted) })?.reference {
            throw OperationError(
                "old ResourceClaim with same name \(old.name) and different UID \(old.uid) still exists"
                    + " (previous pod force-deleted?!)"
            )
        }
        // The scheduler reallocates devices once their pod's status is final, which is before they are unprepared.
        if let other = records.values.first(where: { $0.isInTheWay(of: wanted) }) {
            let name = "\(other.reference.namespace)/\(other.reference.name)"
            throw OperationError("devices are still prepared for an earlier allocation, of ResourceClaim \(name)")
        }
        var record = records[uid] ?? wanted
        // Only its drivers can release a recorded claim, so without them the pod could never be deleted.
        for driver in record.drivers where !record.isPrepared { try self.drivers.instance(of: driver) }
        if record.pods.insert(pod).inserted { try await self.save(record) }
        guard !record.isPrepared else { return }
        var devices: [ClaimRecord.Device] = []
        for driver in record.drivers {
            devices += try await self.drivers.prepare(record.reference, by: driver).map { (driver, $0) }
        }
        record.devices = devices
        record.isPrepared = true
        try await self.save(record)
    }

    private func release(_ uid: String, from pods: Set<String>) async throws {
        guard var record = self.records.withLock({ $0[uid] }) else { return }
        record.pods.subtract(pods)
        if record.pods.isEmpty {
            // If only some drivers unprepare it, all are asked again for the next pod.
            self.records.withLock { $0[uid]?.isPrepared = false }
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
    /// The manager of a kubelet; nil without an API server.
    static func make(_ context: KubeletContext, client: KubernetesClient?) throws -> ClaimManager? {
        guard let client else { return nil }
        return try ClaimManager(
            directory: "\(context.configuration.rootDirectory)/dra_claims",
            drivers: DRADrivers(clock: context.clock, logger: context.logger)
        ) { try await client.get(namespace: $0.namespace, name: $0.name) }
    }
}
