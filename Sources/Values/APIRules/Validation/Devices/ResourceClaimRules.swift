internal import Documents
internal import KubernetesAPI
internal import Wire

/// Validation of ResourceClaims, their templates and DeviceClasses.
enum ResourceClaimRules {
    private typealias API = ResourceV1beta1

    /// The maximum number of entries in each list of requests, selectors, constraints or configurations.
    private static let entriesMax = 32
    /// The maximum size of an expression, and of a driver's parameters.
    private static let bytesMax = 10 * 1024

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(API.ResourceClaim.self) { Self.errors($0.spec.devices, "spec.devices") }
        table.onStatus(API.ResourceClaim.self) { Self.statusErrors($0, $1) }
        table.always(API.ResourceClaimTemplate.self) { template in
            let metadata = template.spec.metadata
            return Check.labels(metadata.labels, "spec.metadata.labels")
                + ObjectMetaRules.annotationErrors(metadata.annotations, "spec.metadata.annotations")
                + Self.errors(template.spec.spec.devices, "spec.spec.devices")
        }
        table.always(API.DeviceClass.self) { deviceClass in
            Self.each(deviceClass.spec.selectors, at: "spec.selectors", Self.selectorErrors)
                + Self.each(deviceClass.spec.config, at: "spec.config") { Self.errors($0.deviceConfiguration, $1) }
        }
    }

    /// Applies a rule to the entries of a list; one that is too long is not looked into, since that may be costly.
    static func each<Entry>(
        _ entries: [Entry],
        max: Int = Self.entriesMax,
        at path: FieldPath,
        _ rule: (Entry, FieldPath) -> [FieldError]
    ) -> [FieldError] {
        guard entries.count <= max else { return Check.count(entries, max: max, path) }
        return entries.enumerated().flatMap { rule($1, path.index($0)) }
    }

    private static func errors(_ claim: API.DeviceClaim, _ path: FieldPath) -> [FieldError] {
        let names = claim.requests.map(\.name)
        var errors = Self.each(claim.requests, at: path.child("requests"), Self.requestErrors)
        errors += Check.unique(names.enumerated().map { ($1, path.child("requests").index($0).child("name")) })
        errors += Self.each(claim.constraints, at: path.child("constraints")) { constraint, place in
            let errors = Self.errors(ofRequests: constraint.requests, among: names, at: place)
            let field = place.child("matchAttribute")
            guard let attribute = constraint.matchAttribute else { return errors + [.required(field)] }
            let hasDomain = attribute.isEmpty || attribute.contains("/")
            return errors + ResourceSliceRules.errors(ofQualifiedName: attribute, field)
                + (hasDomain ? [] : [.invalid(field, attribute, "must include a domain")])
        }
        return errors
            + Self.each(claim.config, at: path.child("config")) { config, place in
                Self.errors(ofRequests: config.requests, among: names, at: place)
                    + Self.errors(config.deviceConfiguration, place)
            }
    }

    private static func requestErrors(_ request: API.DeviceRequest, _ path: FieldPath) -> [FieldError] {
        var errors = Check.name(request.name, at: path.child("name"), rule: NameRules.dnsLabel)
        errors += Check.name(required: request.deviceClassName, path.child("deviceClassName"), NameRules.dnsSubdomain)
        errors += Self.each(request.selectors, at: path.child("selectors"), Self.selectorErrors)
        let count = path.child("count")
        switch request.allocationMode {
        case "All" where request.count != 0:
            errors.append(
                .invalid(count, .integer(request.count), "must not be specified when allocationMode is 'All'")
            )
        case "ExactCount" where request.count <= 0:
            errors.append(.invalid(count, .integer(request.count), "must be greater than zero"))
        default:
            let modes = ["All", "ExactCount"]
            errors += Check.oneOf(request.allocationMode, supported: modes, at: path.child("allocationMode"))
        }
        return errors
    }

    private static func selectorErrors(_ selector: API.DeviceSelector, _ path: FieldPath) -> [FieldError] {
        guard let expression = selector.cel?.expression else { return [.required(path.child("cel"))] }
        let place = path.child("cel").child("expression")
        guard expression.utf8.count <= Self.bytesMax else { return [.tooLong(place, max: Self.bytesMax)] }
        do throws(DeviceSelectorProgram.Fault) {
            _ = try DeviceSelectorProgram(expression)
            return []
        } catch {
            return [.invalid(place, expression, error.text)]
        }
    }

    private static func errors(ofRequests names: [String], among known: [String], at path: FieldPath) -> [FieldError] {
        let place = path.child("requests")
        return Self.each(names, at: place) { Self.errors(ofRequest: $0, among: known, at: $1) }
            + Check.unique(names.enumerated().map { ($1, place.index($0)) })
    }

    private static func errors(ofRequest name: String, among known: [String], at path: FieldPath) -> [FieldError] {
        known.contains(name) ? [] : [.invalid(path, name, "must be the name of a request in the claim")]
    }

    private static func errors(_ configuration: API.DeviceConfiguration, _ path: FieldPath) -> [FieldError] {
        guard let opaque = configuration.opaque else { return [.required(path.child("opaque"))] }
        let errors = StorageDriverRules.nameErrors(opaque.driver, path.child("opaque").child("driver"))
        let (raw, place) = (opaque.parameters.raw, path.child("opaque").child("parameters"))
        guard !raw.isEmpty else { return errors + [.required(place)] }
        guard raw.count <= Self.bytesMax else { return errors + [.tooLong(place, max: Self.bytesMax)] }
        if case .object? = try? JSONParser.parse(raw) { return errors }
        return errors + [.invalid(place, "<value omitted>", "parameters must be a valid JSON object")]
    }

    private static func statusErrors(_ claim: API.ResourceClaim, _ old: API.ResourceClaim) -> [FieldError] {
        let path: FieldPath = "status.reservedFor"
        let consumers = claim.status.reservedFor
        var errors = Self.each(consumers, max: ResourceClaims.consumersMax, at: path) { consumer, place in
            Check.required(consumer.resource, place.child("resource"))
                + Check.required(consumer.name, place.child("name")) + Check.required(consumer.uid, place.child("uid"))
        }
        errors += Check.unique(consumers.enumerated().map { ($1.uid, path.index($0).child("uid")) })
        guard let allocation = claim.status.allocation else {
            let detail = "may not be specified when `allocated` is not set"
            return errors + (consumers.isEmpty ? [] : [.forbidden(path, detail)])
        }
        if claim.metadata.deletionTimestamp != nil, !Set(consumers).isSubset(of: old.status.reservedFor) {
            let detail = "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set"
            errors.append(.forbidden(path, detail))
        }
        guard let held = old.status.allocation else {
            return errors + Self.errors(allocation, requests: claim.spec.devices.requests.map(\.name))
        }
        let value = BadValue(Value.message(allocation.underlying))
        return errors + (held == allocation ? [] : [.invalid("status.allocation", value, Check.immutable)])
    }

    private static func errors(_ allocation: API.AllocationResult, requests: [String]) -> [FieldError] {
        let (devices, path) = (allocation.devices, FieldPath("status.allocation.devices"))
        var errors = Self.each(devices.results, max: ResourceClaims.devicesMax, at: path.child("results")) {
            Self.errors(ofRequest: $0.request, among: requests, at: $1.child("request"))
                + StorageDriverRules.nameErrors($0.driver, $1.child("driver"))
                + ResourceSliceRules.errors(ofPool: $0.pool, $1.child("pool"))
                + Check.name($0.device, at: $1.child("device"), rule: NameRules.dnsLabel)
        }
        errors += Self.each(devices.config, max: 2 * Self.entriesMax, at: path.child("config")) { config, place in
            Check.oneOf(config.source, supported: ["FromClaim", "FromClass"], at: place.child("source"))
                + Self.errors(ofRequests: config.requests, among: requests, at: place)
                + Self.errors(config.deviceConfiguration, place)
        }
        return errors
            + (allocation.nodeSelector.map { NodeSelectorRules.errors($0, "status.allocation.nodeSelector") } ?? [])
    }
}
