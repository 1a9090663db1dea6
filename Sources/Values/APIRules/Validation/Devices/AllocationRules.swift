internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// The rules of a ResourceClaim's status: its allocation, its consumers, and what drivers report of its devices.
enum AllocationRules {
    /// An allocated device, or a share of one.
    private struct Share: Hashable {
        var driver: String
        var pool: String
        var device: String
        var id: String?

        init(_ result: ResourceV1.DeviceRequestAllocationResult) {
            self.driver = result.driver
            self.pool = result.pool
            self.device = result.device
            self.id = result.shareID
        }

        init(_ status: ResourceV1.AllocatedDeviceStatus) {
            self.driver = status.driver
            self.pool = status.pool
            self.device = status.device
            self.id = status.shareID
        }

        static func all(of claim: ResourceV1.ResourceClaim) -> Set<Share> {
            Set(claim.status.allocation?.devices.results.map { Share($0) } ?? [])
        }

        var shown: BadValue {
            .json([
                "Driver": .string(self.driver), "Pool": .string(self.pool), "Device": .string(self.device),
                "ShareID": .string(self.id ?? ""),
            ])
        }

        func errors(_ path: FieldPath) -> [FieldError] {
            DeviceCheck.identity(driver: self.driver, pool: self.pool, device: self.device, at: path)
                + Check.name(ifSet: self.id, path.child("shareID"), AllocationRules.uuidProblems).declarative
        }
    }

    /// Removes the drivers' reports on devices that a write deallocates, which its client need not know of.
    static func dropDeallocated(from claim: inout ResourceV1.ResourceClaim, old: ResourceV1.ResourceClaim) {
        guard !claim.status.devices.isEmpty else { return }
        let deallocated = Share.all(of: old).subtracting(Share.all(of: claim))
        claim.status.devices.removeAll { deallocated.contains(Share($0)) }
    }

    static func errors(_ claim: ResourceV1.ResourceClaim, from old: ResourceV1.ResourceClaim) -> [FieldError] {
        let path: FieldPath = "status.reservedFor"
        let consumers = claim.status.reservedFor
        var errors = DeviceCheck.eachDeclared(consumers, max: ResourceClaims.consumersMax, key: \.uid, at: path) {
            user,
            place in
            [("resource", user.resource), ("name", user.name), ("uid", user.uid)].flatMap { field, value in
                Check.required(value, place.child(field))
            }
        }
        errors += Self.reportErrors(claim)
        guard let allocation = claim.status.allocation else {
            let detail = "may not be specified when `allocated` is not set"
            return errors + (consumers.isEmpty ? [] : [.forbidden(path, detail)])
        }
        if claim.metadata.deletionTimestamp != nil, !Set(consumers).isSubset(of: old.status.reservedFor) {
            let detail = "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set"
            errors.append(.forbidden(path, detail))
        }
        guard let held = old.status.allocation else { return errors + Self.errors(allocation, for: claim.spec.devices) }
        if held != allocation { errors += Check.changed("status.allocation", "field cannot be modified once set") }
        return errors
    }

    private static func errors(_ allocation: ResourceV1.AllocationResult, for claim: ResourceV1.DeviceClaim)
        -> [FieldError]
    {
        let devices = allocation.devices
        let path = FieldPath("status.allocation.devices")
        let names = ResourceClaimRules.RequestNames(claim)
        var errors = DeviceCheck.each(devices.results, at: path.child("results")) { result, place in
            let awaited = result.bindingConditions
            let failures = result.bindingFailureConditions
            return names.errors(of: result.request, place.child("request")) + Share(result).errors(place)
                + DeviceCheck.binding(awaited: awaited, failures: failures, at: place)
        }
        // Both the classes and the claim contribute configurations.
        errors += DeviceCheck.each(devices.config, max: 2 * DeviceCheck.entriesMax, at: path.child("config")) {
            config,
            place in
            let source = Check.oneOf(config.source, supported: [.fromClaim, .fromClass], at: place.child("source"))
            return source + names.errors(ofList: config.requests, in: place)
                + DeviceCheck.configuration(config.deviceConfiguration, place)
        }
        guard let selector = allocation.nodeSelector else { return errors }
        return errors + NodeSelectorRules.errors(selector, "status.allocation.nodeSelector")
    }

    private static func reportErrors(_ claim: ResourceV1.ResourceClaim) -> [FieldError] {
        let allocated = Share.all(of: claim)
        var seen: Set<Share> = []
        return DeviceCheck.each(claim.status.devices, max: .max, at: "status.devices") { report, path in
            let share = Share(report)
            var errors = share.errors(path)
            if !allocated.contains(share) {
                errors.append(.invalid(path, share.shown, "must be an allocated device in the claim"))
            }
            errors += Check.count(report.conditions, max: DeviceCheck.conditionsMax, path.child("conditions"))
            errors += Check.conditions(report.conditions, path.child("conditions"))
            if let raw = report.data?.raw, !raw.isEmpty { errors += DeviceCheck.object(raw, path.child("data")) }
            if let network = report.networkData { errors += Self.networkErrors(network, path.child("networkData")) }
            if !seen.insert(share).inserted { errors.append(.duplicate(path, share.shown)) }
            return errors
        }
    }

    private static func networkErrors(_ network: ResourceV1.NetworkDeviceData, _ path: FieldPath) -> [FieldError] {
        var errors = Check.bytes(network.interfaceName, max: 256, path.child("interfaceName"))
        errors += Check.bytes(network.hardwareAddress, max: 128, path.child("hardwareAddress"))
        errors += DeviceCheck.each(network.ips, max: 16, key: \.self, at: path.child("ips")) { text, place in
            guard let canonical = CIDR(text)?.description else {
                let detail = "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)"
                return [.invalid(place, text, detail)]
            }
            return canonical == text ? [] : [.invalid(place, text, "must be in canonical form (\"\(canonical)\")")]
        }
        return errors
    }

    private static func uuidProblems(_ text: String) -> [String] {
        let form = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx"
        let isNormal = text.utf8.elementsEqual(form.utf8) { byte, wanted in
            wanted == UInt8(ascii: "x") ? "0123456789abcdef".utf8.contains(byte) : byte == wanted
        }
        return isNormal ? [] : ["must be a lowercase UUID in 8-4-4-4-12 format"]
    }
}
