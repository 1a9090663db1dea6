internal import KubernetesAPI
internal import Wire

/// Validation of ResourceSlices.
enum ResourceSliceRules {
    private static let devicesMax = 128
    /// The limit of a device's attributes and capacities together.
    private static let propertiesMax = 32
    private static let identifierBytesMax = 32
    private static let valueBytesMax = 64
    private static let poolBytesMax = 253

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(ResourceV1beta1.ResourceSlice.self) { slice in
            let (spec, devices) = (slice.spec, FieldPath("spec.devices"))
            var errors = StorageDriverRules.nameErrors(spec.driver, "spec.driver")
            errors += Self.errors(ofPool: spec.pool.name, "spec.pool.name")
            if spec.pool.resourceSliceCount <= 0 {
                let count = spec.pool.resourceSliceCount
                errors.append(.invalid("spec.pool.resourceSliceCount", .integer(count), "must be greater than zero"))
            }
            if spec.pool.generation < 0 {
                let detail = "must be greater than or equal to zero"
                errors.append(.invalid("spec.pool.generation", .integer(spec.pool.generation), detail))
            }
            errors += Self.nodeErrors(spec)
            errors += ResourceClaimRules.each(spec.devices, max: Self.devicesMax, at: devices, Self.deviceErrors)
            return errors + Check.unique(spec.devices.enumerated().map { ($1.name, devices.index($0).child("name")) })
        }
    }

    static func errors(ofPool name: String, _ path: FieldPath) -> [FieldError] {
        guard !name.isEmpty else { return [.required(path)] }
        guard name.utf8.count <= Self.poolBytesMax else { return [.tooLong(path, max: Self.poolBytesMax)] }
        return name.split(separator: "/", omittingEmptySubsequences: false).flatMap {
            Check.name(String($0), at: path, rule: NameRules.dnsSubdomain)
        }
    }

    /// The name of an attribute or a capacity: a C identifier, with or without a domain before it.
    static func errors(ofQualifiedName name: String, _ path: FieldPath) -> [FieldError] {
        guard !name.isEmpty else { return [.required(path, "name required")] }
        let parts = name.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        var errors = parts.count == 2 ? StorageDriverRules.nameErrors(parts[0], path) : []
        let identifier = parts.last ?? ""
        if identifier.utf8.count > Self.identifierBytesMax {
            errors.append(.tooLong(path, max: Self.identifierBytesMax))
        }
        let isWord = identifier.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }
        guard !isWord || identifier.first?.isNumber != false else { return errors }
        let detail =
            "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric "
            + "characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is "
            + "'[A-Za-z_][A-Za-z0-9_]*')"
        return errors + [.typeInvalid(path, .string(identifier), detail)]
    }

    private static func nodeErrors(_ spec: ResourceV1beta1.ResourceSliceSpec) -> [FieldError] {
        var errors = Check.name(unlessEmpty: spec.nodeName, "spec.nodeName", NameRules.dnsSubdomain)
        if let selector = spec.nodeSelector {
            errors += NodeSelectorRules.errors(selector, "spec.nodeSelector")
            if selector.nodeSelectorTerms.count != 1 {
                let value = BadValue(Value.message(selector.underlying))
                let detail = "must have exactly one node selector term"
                errors.append(.invalid("spec.nodeSelector.nodeSelectorTerms", value, detail))
            }
        }
        let detail = "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required"
        switch [!spec.nodeName.isEmpty, spec.nodeSelector != nil, spec.allNodes].count(where: { $0 }) {
        case 0: return errors + [.required("spec", detail)]
        case 1: return errors
        default: return errors + [.invalid("spec", .null, detail)]
        }
    }

    private static func deviceErrors(_ device: ResourceV1beta1.Device, _ path: FieldPath) -> [FieldError] {
        var errors = Check.name(device.name, at: path.child("name"), rule: NameRules.dnsLabel)
        let place = path.child("basic")
        guard let basic = device.basic else { return errors + [.required(place)] }
        for (name, attribute) in basic.attributes.sorted(by: { $0.key < $1.key }) {
            let entry = place.child("attributes").key(name)
            errors += Self.errors(ofQualifiedName: name, entry) + Self.attributeErrors(attribute, entry)
        }
        for name in basic.capacity.keys.sorted() {
            errors += Self.errors(ofQualifiedName: name, place.child("capacity").key(name))
        }
        let count = basic.attributes.count + basic.capacity.count
        guard count > Self.propertiesMax else { return errors }
        let detail = "the total number of attributes and capacities must not exceed \(Self.propertiesMax)"
        return errors + [.invalid(place, .integer(Int64(count)), detail)]
    }

    private static func attributeErrors(_ attribute: ResourceV1beta1.DeviceAttribute, _ path: FieldPath) -> [FieldError]
    {
        var errors: [FieldError] = []
        if let version = attribute.version, CELSemver(version) == nil {
            let detail = "must be a string compatible with semver.org spec 2.0.0"
            errors.append(.invalid(path.child("version"), version, detail))
        }
        for (field, text) in [("string", attribute.string), ("version", attribute.version)]
        where (text?.utf8.count ?? 0) > Self.valueBytesMax {
            errors.append(.tooLong(path.child(field), max: Self.valueBytesMax))
        }
        let given = [
            attribute.int != nil, attribute.bool != nil, attribute.string != nil,
            attribute.version != nil,
        ]
        let detail = "exactly one value must be specified"
        switch given.count(where: { $0 }) {
        case 0: return errors + [.required(path, detail)]
        case 1: return errors
        default: return errors + [.invalid(path, BadValue(Value.message(attribute.underlying)), detail)]
        }
    }
}
