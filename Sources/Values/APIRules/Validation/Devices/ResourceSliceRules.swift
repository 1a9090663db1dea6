internal import KubernetesAPI
internal import Wire

/// Validation of ResourceSlices.
enum ResourceSliceRules {
    /// The limit of a slice's devices, which is halved where any has taints or consumes counters.
    private static let devicesMax = 128
    private static let valueBytesMax = 64

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(ResourceV1.ResourceSlice.self) { Self.errors($0.spec) }
    }

    private static func errors(_ spec: ResourceV1.ResourceSliceSpec) -> [FieldError] {
        var errors = DeviceCheck.driver(spec.driver, "spec.driver") + DeviceCheck.pool(spec.pool.name, "spec.pool.name")
        if spec.pool.resourceSliceCount <= 0 {
            let count = spec.pool.resourceSliceCount
            errors.append(.invalid("spec.pool.resourceSliceCount", .integer(count), "must be greater than zero"))
        }
        if spec.pool.generation < 0 {
            let detail = "must be greater than or equal to zero"
            errors.append(.invalid("spec.pool.generation", .integer(spec.pool.generation), detail))
        }
        errors += NodeChoice.errors(spec)
        if !spec.sharedCounters.isEmpty, !spec.devices.isEmpty {
            errors.append(.invalid("spec", "", "only one of `sharedCounters` or `devices` is allowed"))
        }
        let isPlain = spec.devices.allSatisfy { $0.taints.isEmpty && $0.consumesCounters.isEmpty }
        let limit = isPlain ? Self.devicesMax : Self.devicesMax / 2
        errors += DeviceCheck.each(spec.devices, max: limit, key: \.name, at: "spec.devices") {
            Self.deviceErrors($0, in: spec, $1)
        }
        errors += DeviceCheck.eachDeclared(spec.sharedCounters, max: 8, key: \.name, at: "spec.sharedCounters") {
            Self.counterErrors($0.counters, ofSet: $0.name, namedIn: "name", $1)
        }
        return errors
    }

    private static func counterErrors(
        _ counters: [String: ResourceV1.Counter],
        ofSet set: String,
        namedIn field: String,
        _ path: FieldPath
    ) -> [FieldError] {
        let place = path.child("counters")
        var errors = Check.name(required: set, path.child(field), NameRules.dnsLabel)
        if counters.isEmpty { errors.append(.required(place)) }
        errors += DeviceCheck.each(counters.keys.sorted(), at: place) { name, _ in DeviceCheck.label(name, place) }
        return errors.declarative
    }

    private static func deviceErrors(
        _ device: ResourceV1.Device,
        in spec: ResourceV1.ResourceSliceSpec,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors = DeviceCheck.label(device.name, path.child("name"))
        let totals = [
            ("attributes and capacities", device.attributes.count + device.capacity.count, DeviceCheck.entriesMax),
            ("attribute values", device.attributes.count, 48),
        ]
        for (things, count, limit) in totals where count > limit {
            errors.append(.invalid(path, .integer(count), "the total number of \(things) must not exceed \(limit)"))
        }
        for (name, attribute) in device.attributes.sorted(by: { $0.key < $1.key }) {
            let place = path.child("attributes")
            errors += DeviceCheck.qualifiedName(name, place) + Self.attributeErrors(attribute, place.key(name))
        }
        for (name, capacity) in device.capacity.sorted(by: { $0.key < $1.key }) {
            let place = path.child("capacity")
            let isShared = device.allowMultipleAllocations == true
            errors += DeviceCheck.qualifiedName(name, place)
            errors += CapacityPolicyRules.errors(capacity, isShared: isShared, place.key(name))
        }
        let consumed = path.child("consumesCounters")
        errors += DeviceCheck.eachDeclared(device.consumesCounters, max: 2, key: \.counterSet, at: consumed) {
            Self.counterErrors($0.counters, ofSet: $0.counterSet, namedIn: "counterSet", $1)
        }
        errors += DeviceCheck.each(device.taints, max: 16, at: path.child("taints"), DeviceTaintRules.taintErrors)
        errors += NodeChoice.errors(device, isPerDevice: spec.perDeviceNodeSelection == true, path)
        let awaited = device.bindingConditions
        let failures = device.bindingFailureConditions
        return errors + DeviceCheck.binding(awaited: awaited, failures: failures, at: path)
    }

    private static func attributeErrors(_ attribute: ResourceV1.DeviceAttribute, _ path: FieldPath) -> [FieldError] {
        var errors = Check.bytes(attribute.string ?? "", max: Self.valueBytesMax, path.child("string"))
        if let version = attribute.version, CELSemver(version) == nil {
            let detail = "must be a string compatible with semver.org spec 2.0.0"
            errors.append(.invalid(path.child("version"), version, detail))
        }
        errors += Check.bytes(attribute.version ?? "", max: Self.valueBytesMax, path.child("version"))
        let members = [
            ("int", attribute.int != nil), ("bool", attribute.bool != nil), ("string", attribute.string != nil),
            ("version", attribute.version != nil),
        ]
        let given = members.filter(\.1).map(\.0)
        guard given.count != 1 else { return errors }
        let all = "one of: `int`, `bool`, `string`, `version`, `ints`, `bools`, `strings`, `versions`"
        let error: FieldError =
            given.isEmpty
            ? .invalid(path, "", "must specify \(all)")
            : .invalid(path, "{\(given.joined(separator: ", "))}", "must specify exactly \(all)")
        return errors + [error].declarative
    }
}

extension ResourceSliceRules {
    /// The fields by which a slice or a device says which nodes reach it. Exactly one must be set.
    private struct NodeChoice {
        private let path: FieldPath
        private var given: [String] = []
        private var errors: [FieldError] = []

        static func errors(_ spec: ResourceV1.ResourceSliceSpec) -> [FieldError] {
            let emptyName = "must be either unset or set to a non-empty string"
            var choice = NodeChoice(spec.nodeName, spec.nodeSelector, at: "spec", emptyName: emptyName)
            if let terms = spec.nodeSelector?.nodeSelectorTerms, terms.count != 1 {
                let detail = "must have exactly one node selector term"
                choice.errors.append(.invalid("spec.nodeSelector.nodeSelectorTerms", .structures(terms), detail))
            }
            choice.add("allNodes", spec.allNodes)
            choice.add("perDeviceNodeSelection", spec.perDeviceNodeSelection)
            let rule = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required"
            return choice.result(none: rule, several: "\(rule), but multiple fields are set")
        }

        static func errors(_ device: ResourceV1.Device, isPerDevice: Bool, _ path: FieldPath) -> [FieldError] {
            let premise = "`perDeviceNodeSelection` is set to true in the ResourceSlice spec"
            guard isPerDevice else {
                if device.nodeName == nil, device.nodeSelector == nil, device.allNodes == nil { return [] }
                return [
                    .invalid(path, .null, "`nodeName`, `nodeSelector` and `allNodes` can only be set if \(premise)")
                ]
            }
            var choice = NodeChoice(device.nodeName, device.nodeSelector, at: path, emptyName: "must not be empty")
            choice.add("allNodes", device.allNodes)
            let rule = "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when \(premise)"
            return choice.result(none: rule, several: rule)
        }

        private init(_ name: String?, _ selector: CoreV1.NodeSelector?, at path: FieldPath, emptyName: String) {
            self.path = path
            if name?.isEmpty == false { self.given.append("nodeName") }
            self.errors = Check.name(ifSet: name, path.child("nodeName")) {
                $0.isEmpty ? [emptyName] : NameRules.dnsSubdomain($0)
            }
            guard let selector else { return }
            self.given.append("nodeSelector")
            self.errors += NodeSelectorRules.errors(selector, path.child("nodeSelector"))
        }

        private mutating func add(_ field: String, _ flag: Bool?) {
            if flag == true { self.given.append(field) }
            guard flag == false else { return }
            self.errors.append(.invalid(self.path.child(field), .bool(false), "must be either unset or set to true"))
        }

        private func result(none: String, several: String) -> [FieldError] {
            if self.given.isEmpty { return self.errors + [.required(self.path, none)] }
            guard self.given.count > 1 else { return self.errors }
            return self.errors + [.invalid(self.path, .string("{`\(self.given.joined(separator: "`, `"))`}"), several)]
        }
    }
}
