internal import KubernetesAPI
internal import Linux
internal import Wire

/// A ResourceClaim that drivers may have prepared on this node, and the pods that use it. The record is written to disk
/// before any driver is called, so that the claim is unprepared later whatever happens in between.
struct ClaimRecord: Sendable {
    /// The claim, reduced to its name, UID and allocated devices. `reservedFor` holds the UIDs of the pods.
    private var claim: ResourceV1beta1.ResourceClaim
    /// The prepared devices; nil until all drivers have answered since the kubelet started.
    var prepared: [DRAPluginAPI.Device]?

    init(_ claim: ResourceV1beta1.ResourceClaim) {
        self.claim = ResourceV1beta1.ResourceClaim {
            $0.metadata.namespace = claim.metadata.namespace
            $0.metadata.name = claim.metadata.name
            $0.metadata.uid = claim.metadata.uid
            $0.status.allocation = ResourceV1beta1.AllocationResult {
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
            guard let claim = try? ResourceV1beta1.ResourceClaim(protobuf: Files.read("\(directory)/\(uid)")),
                claim.metadata.uid == uid
            else { throw OperationError("\(directory)/\(uid) is damaged: drain the node, and remove the file") }
            var record = ClaimRecord(claim)
            record.pods = Set(claim.status.reservedFor.map(\.uid))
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
                ResourceV1beta1.ResourceClaimConsumerReference { $0.uid = uid }
            }
        }
    }

    var reference: DRAPluginAPI.Claim {
        let metadata = self.claim.metadata
        return DRAPluginAPI.Claim {
            ($0.namespace, $0.name, $0.uid) = (metadata.namespace, metadata.name, metadata.uid)
        }
    }

    var drivers: [String] { Set(self.claim.status.allocation?.devices.results.map(\.driver) ?? []).sorted() }

    /// The devices as `driver/pool/device`.
    var devices: Set<String> {
        Set(self.claim.status.allocation?.devices.results.map { "\($0.driver)/\($0.pool)/\($0.device)" } ?? [])
    }
}
