internal import KubernetesAPI
internal import Linux

/// A ResourceClaim that drivers may have prepared on this node, and the pods that use it. The record is written to disk
/// before any driver is called, so that the claim is unprepared later whatever happens in between.
struct ClaimRecord: Sendable {
    /// A device as its driver has prepared it.
    typealias Device = (driver: String, prepared: DRAPluginAPI.Device)

    /// The claim, reduced to its name, UID and allocated devices. `reservedFor` holds the UIDs of the pods, and
    /// `devices` the drivers' answers.
    private var claim: ResourceV1.ResourceClaim
    /// True if all drivers have answered since the kubelet started. A reboot may have undone their earlier work.
    var isPrepared = false

    init(_ claim: ResourceV1.ResourceClaim) {
        self.claim = ResourceV1.ResourceClaim {
            $0.metadata.namespace = claim.metadata.namespace
            $0.metadata.name = claim.metadata.name
            $0.metadata.uid = claim.metadata.uid
            $0.status.allocation = ResourceV1.AllocationResult {
                $0.devices.results = claim.status.allocation?.devices.results ?? []
            }
        }
    }

    /// The records in a directory, by their claims' UIDs. Blocking.
    static func all(in directory: String) throws -> [String: ClaimRecord] {
        try Files.makeDirectories(directory, mode: 0o700)
        var records: [String: ClaimRecord] = [:]
        // A name with a dot is the temporary file of an unfinished write.
        for uid in try Files.names(in: directory) where !uid.contains(".") {
            guard let claim = try? ResourceV1.ResourceClaim(protobuf: Files.read("\(directory)/\(uid)")),
                claim.metadata.uid == uid
            else { throw OperationError("\(directory)/\(uid) is damaged: drain the node, and remove the file") }
            var record = ClaimRecord(claim)
            record.pods = Set(claim.status.reservedFor.map(\.uid))
            record.claim.status.devices = claim.status.devices
            records[uid] = record
        }
        return records
    }

    /// Blocking.
    func write(to directory: String) throws {
        let path = "\(directory)/\(self.claim.metadata.uid)"
        try self.pods.isEmpty ? Files.remove(path) : Files.replace(path, with: self.claim.protobuf())
    }

    var pods: Set<String> {
        get { Set(self.claim.status.reservedFor.map(\.uid)) }
        set {
            self.claim.status.reservedFor = newValue.sorted().map { uid in
                ResourceV1.ResourceClaimConsumerReference { $0.uid = uid }
            }
        }
    }

    var reference: DRAPluginAPI.Claim {
        let metadata = self.claim.metadata
        return DRAPluginAPI.Claim {
            $0.namespace = metadata.namespace
            $0.name = metadata.name
            $0.uid = metadata.uid
        }
    }

    private var results: [ResourceV1.DeviceRequestAllocationResult] {
        self.claim.status.allocation?.devices.results ?? []
    }

    var drivers: [String] { Set(self.results.map(\.driver)).sorted() }

    /// The drivers' last answers.
    var devices: [Device] {
        get {
            self.claim.status.devices.compactMap { entry in
                (try? DRAPluginAPI.Device(protobuf: entry.data?.raw ?? [])).map { (entry.driver, $0) }
            }
        }
        set {
            self.claim.status.devices = newValue.map { driver, prepared in
                let data = APIRuntime.RawExtension { $0.raw = prepared.protobuf() }
                return ResourceV1.AllocatedDeviceStatus {
                    $0.driver = driver
                    $0.data = data
                }
            }
        }
    }

    /// True if this is the record of a deleted claim whose name the other has taken.
    func isPredecessor(of other: ClaimRecord) -> Bool {
        let old = self.claim.metadata
        let new = other.claim.metadata
        return old.namespace == new.namespace && old.name == new.name && old.uid != new.uid
    }

    /// True if this record must be unprepared before another: it is an earlier allocation of the same claim, or both
    /// have a device for themselves.
    func isInTheWay(of other: ClaimRecord) -> Bool {
        func names(_ results: [ResourceV1.DeviceRequestAllocationResult]) -> Set<String> {
            Set(results.map { "\($0.driver)/\($0.pool)/\($0.device)/\($0.shareID ?? "")" })
        }
        if self.reference.uid == other.reference.uid { return names(self.results) != names(other.results) }
        let held = [self, other].map { record in names(record.results.filter { $0.adminAccess != true }) }
        return !held[0].isDisjoint(with: held[1])
    }
}
