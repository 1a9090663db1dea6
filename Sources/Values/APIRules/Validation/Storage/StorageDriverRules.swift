internal import KubernetesAPI
internal import Wire

/// Validation of CSIDriver, CSINode and CSIStorageCapacity objects.
enum StorageDriverRules {
    private static let driverNameBytesMax = 63
    private static let nodeIDBytesMax = 256
    /// The allowed token lifetimes. A token must be valid for long enough to be renewed before it expires.
    private static let tokenSeconds: ClosedRange<Int64> = 600...1 << 32

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(StorageV1.CSIDriver.self) { driver in Self.errors(driver.spec, "spec") }
        table.always(StorageV1.CSINode.self) { node in Self.errors(node.spec.drivers, "spec.drivers") }
        table.onUpdate(StorageV1.CSINode.self) { node, old in Self.updateErrors(node.spec.drivers, old.spec.drivers) }
        table.always(StorageV1.CSIStorageCapacity.self) { capacity in
            var errors = Check.selector(capacity.nodeTopology, "nodeTopology")
            errors += Check.name(capacity.storageClassName, at: "storageClassName", rule: NameRules.dnsSubdomain)
            if let amount = capacity.capacity, amount.amount.sign < 0 {
                errors.append(.invalid("capacity", amount.string, Check.nonNegative))
            }
            return errors
        }
    }

    /// Validates the name of a CSI driver.
    static func nameErrors(_ name: String, _ path: FieldPath) -> [FieldError] {
        guard !name.isEmpty else { return [.required(path)] }
        var errors: [FieldError] = []
        if name.utf8.count > Self.driverNameBytesMax { errors.append(.tooLong(path, max: Self.driverNameBytesMax)) }
        return errors + NameRules.dnsSubdomain(name.lowercased()).map { .invalid(path, name, $0) }
    }

    private static func errors(_ spec: StorageV1.CSIDriverSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let policies: [StorageV1.FSGroupPolicy] = [.file, .noneValue, .readWriteOnceWithFSType]
        if let policy = spec.fsGroupPolicy, !policies.contains(policy) {
            errors.append(.notSupported(path.child("fsGroupPolicy"), policy, policies))
        }
        var audiences: TextSet = []
        for (index, request) in spec.tokenRequests.enumerated() {
            let place = path.child("tokenRequests").index(index)
            guard audiences.insert(request.audience).inserted else {
                errors.append(.duplicate(place.child("audience"), .string(request.audience)))
                continue
            }
            guard let seconds = request.expirationSeconds, !Self.tokenSeconds.contains(seconds) else { continue }
            let limit =
                seconds < Self.tokenSeconds.lowerBound ? "less than 10 minutes" : "larger than 2^32 seconds"
            let detail = "may not specify a duration \(limit)"
            errors.append(.invalid(place.child("expirationSeconds"), .integer(seconds), detail))
        }
        let modes: [StorageV1.VolumeLifecycleMode] = [.persistent, .ephemeral]
        errors += spec.volumeLifecycleModes.filter { !modes.contains($0) }.map { mode in
            .notSupported(path.child("volumeLifecycleModes"), mode, modes)
        }
        if let seconds = spec.nodeAllocatableUpdatePeriodSeconds, seconds < 10 {
            let detail = "must be greater than or equal to 10 seconds"
            errors.append(.invalid(path.child("nodeAllocatableUpdatePeriodSeconds"), .integer(seconds), detail))
        }
        if let isSecret = spec.serviceAccountTokenInSecrets, spec.tokenRequests.isEmpty {
            let detail = "serviceAccountTokenInSecrets is set but no tokenRequests are specified"
            errors.append(.invalid(path.child("serviceAccountTokenInSecrets"), .bool(isSecret), detail))
        }
        return errors
    }

    private static func errors(_ drivers: [StorageV1.CSINodeDriver], _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        var names: TextSet = []
        for (index, driver) in drivers.enumerated() {
            let place = path.index(index)
            errors += Self.nameErrors(driver.name, place.child("name"))
            errors += Check.required(driver.nodeID, place.child("nodeID"))
            if driver.nodeID.utf8.count > Self.nodeIDBytesMax {
                let detail = "must be \(Self.nodeIDBytesMax) characters or less"
                errors.append(.invalid(place.child("nodeID"), driver.nodeID, detail))
            }
            errors += Check.nonNegative(driver.allocatable?.count, place.child("allocatable").child("count"))
            if !names.insert(driver.name).inserted {
                errors.append(.duplicate(place.child("name"), .string(driver.name)))
            }
            var keys: TextSet = []
            for key in driver.topologyKeys {
                errors += Check.required(key, place)
                if !keys.insert(key).inserted { errors.append(.duplicate(place, .string(key))) }
                errors += Check.name(key, at: place, rule: NameRules.qualifiedName)
            }
        }
        return errors
    }

    /// Validates an update of a CSINode: a driver's entry may be removed and added again, but only its allocatable
    /// count may change (KEP-4876).
    private static func updateErrors(
        _ drivers: [StorageV1.CSINodeDriver],
        _ old: [StorageV1.CSINodeDriver]
    ) -> [FieldError] {
        let held = Dictionary(old.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
        return drivers.compactMap { driver -> FieldError? in
            guard var before = held[driver.name] else { return nil }
            var driver = driver
            driver.allocatable = nil
            before.allocatable = nil
            return driver == before ? nil : .invalid("spec.drivers", .structure(driver), Check.immutable)
        }
    }
}
