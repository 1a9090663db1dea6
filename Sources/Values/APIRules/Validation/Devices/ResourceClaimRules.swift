internal import KubernetesAPI
internal import Wire

/// Validation of ResourceClaims, their templates and DeviceClasses.
enum ResourceClaimRules {
    private static let subrequestsMax = 8

    static func register(_ table: inout ValidationRules.Registration) {
        // A spec that does not change is not checked again: it may be older than a rule.
        table.onCreate(ResourceV1.ResourceClaim.self) { Self.errors($0.spec.devices, "spec.devices") }
        table.onStatus(ResourceV1.ResourceClaim.self) { AllocationRules.errors($0, from: $1) }
        table.onCreate(ResourceV1.ResourceClaimTemplate.self) { template in
            let metadata = template.spec.metadata
            var errors = ObjectMetaRules.annotationErrors(metadata.annotations, "spec.metadata.annotations")
            errors += Check.labels(metadata.labels, "spec.metadata.labels")
            for field in MetaV1.ObjectMeta.schema.fieldsInJSONOrder {
                guard let name = field.json, name != "labels", name != "annotations",
                    metadata.underlying[field.number]?.isZero == false
                else { continue }
                errors.append(.forbidden(FieldPath("spec.metadata").child(name), "cannot be set"))
            }
            return errors + Self.errors(template.spec.spec.devices, "spec.spec.devices")
        }
        table.onCreate(ResourceV1.DeviceClass.self) { Self.classErrors($0.spec) }
        table.onUpdate(ResourceV1.DeviceClass.self) { $0.spec == $1.spec ? [] : Self.classErrors($0.spec) }
    }

    private static func classErrors(_ spec: ResourceV1.DeviceClassSpec) -> [FieldError] {
        var errors = DeviceCheck.eachDeclared(spec.selectors, at: "spec.selectors", Self.selectorErrors)
        errors += DeviceCheck.eachDeclared(spec.config, at: "spec.config") {
            DeviceCheck.configuration($0.deviceConfiguration, $1)
        }
        let name = spec.extendedResourceName
        return errors + Check.name(ifSet: name, "spec.extendedResourceName", Self.extendedNameProblems).declarative
    }

    private static func extendedNameProblems(_ name: String) -> [String] {
        var problems: [String] = []
        if !name.contains("/") {
            problems.append("a name must be a domain-prefixed path, such as 'example.com/my-prop'")
        }
        if name.contains("kubernetes.io/") { problems.append(#"must not have "kubernetes.io/" domain"#) }
        if name.hasPrefix("requests.") { problems.append(#"must not have "requests." prefix"#) }
        // A quota names the resource with this prefix.
        return problems + NameRules.qualifiedName("requests.\(name)")
    }

    private static func errors(_ claim: ResourceV1.DeviceClaim, _ path: FieldPath) -> [FieldError] {
        let names = RequestNames(claim)
        let requests = path.child("requests")
        var errors = DeviceCheck.eachDeclared(claim.requests, key: \.name, at: requests, Self.requestErrors)
        errors += DeviceCheck.eachDeclared(claim.constraints, at: path.child("constraints")) { constraint, place in
            names.errors(ofList: constraint.requests, in: place) + Self.attributeErrors(constraint, place)
        }
        errors += DeviceCheck.eachDeclared(claim.config, at: path.child("config")) { config, place in
            names.errors(ofList: config.requests, in: place)
                + DeviceCheck.configuration(config.deviceConfiguration, place)
        }
        return errors
    }

    private static func attributeErrors(_ constraint: ResourceV1.DeviceConstraint, _ path: FieldPath) -> [FieldError] {
        guard let name = constraint.matchAttribute ?? constraint.distinctAttribute else {
            let choice = #"exactly one of "matchAttribute" or "distinctAttribute" is required"#
            return [.required(path, "\(choice), but multiple fields are set")]
        }
        let place = path.child(constraint.matchAttribute == nil ? "distinctAttribute" : "matchAttribute")
        var errors = DeviceCheck.qualifiedName(name, place, words: ("prefix", "name"))
        if !name.utf8.contains(UInt8(ascii: "/")) {
            let detail = "a fully qualified name must be a domain and a name separated by a slash"
            errors.append(.invalid(place, name, detail))
        }
        return errors.declarative
    }

    private static func requestErrors(_ request: ResourceV1.DeviceRequest, _ path: FieldPath) -> [FieldError] {
        let errors = DeviceCheck.label(request.name, path.child("name"))
        let choice = "exactly one of `exactly` or `firstAvailable` is required"
        switch (request.exactly, request.firstAvailable.isEmpty) {
        case (nil, true): return errors + [.required(path, choice)]
        case (_?, false): return errors + [.invalid(path, .null, "\(choice), but multiple fields are set")]
        case (let exact?, true):
            let place = path.child("exactly")
            return errors + Self.classNameErrors(exact.deviceClassName, in: place) + Self.exactErrors(exact, place)
        case (nil, false):
            let list = request.firstAvailable
            let place = path.child("firstAvailable")
            let max = Self.subrequestsMax
            return errors + DeviceCheck.eachDeclared(list, max: max, key: \.name, at: place, Self.subrequestErrors)
        }
    }

    private static func subrequestErrors(_ request: ResourceV1.DeviceSubRequest, _ path: FieldPath) -> [FieldError] {
        let exact = FieldConversion.convert(request.underlying, to: ResourceV1.ExactDeviceRequest.schema)
        return DeviceCheck.label(request.name, path.child("name"))
            + Self.classNameErrors(request.deviceClassName, in: path).declarative
            + Self.exactErrors(ResourceV1.ExactDeviceRequest(underlying: exact), path)
    }

    private static func classNameErrors(_ name: String, in path: FieldPath) -> [FieldError] {
        Check.name(required: name, path.child("deviceClassName"), NameRules.dnsSubdomain)
    }

    private static func exactErrors(_ request: ResourceV1.ExactDeviceRequest, _ path: FieldPath) -> [FieldError] {
        var errors = DeviceCheck.eachDeclared(request.selectors, at: path.child("selectors"), Self.selectorErrors)
        let count = path.child("count")
        let value = BadValue.integer(request.count)
        switch request.allocationMode {
        case .all where request.count != 0:
            errors.append(.invalid(count, value, "must not be specified when allocationMode is 'All'"))
        case .exactCount where request.count <= 0: errors.append(.invalid(count, value, "must be greater than zero"))
        default:
            let place = path.child("allocationMode")
            errors += Check.oneOf(ifSet: request.allocationMode, [.all, .exactCount], place).declarative
        }
        let place = path.child("tolerations")
        return errors + DeviceCheck.each(request.tolerations, max: .max, at: place, DeviceTaintRules.tolerationErrors)
    }

    private static func selectorErrors(_ selector: ResourceV1.DeviceSelector, _ path: FieldPath) -> [FieldError] {
        guard let expression = selector.cel?.expression else { return [.required(path.child("cel"))] }
        let place = path.child("cel").child("expression")
        guard expression.utf8.count <= DeviceCheck.bytesMax else { return [.tooLong(place, max: DeviceCheck.bytesMax)] }
        do throws(DeviceSelectorProgram.SelectorError) {
            let program = try DeviceSelectorProgram(expression)
            return program.isTooComplex ? [.forbidden(place, "too complex, exceeds cost limit")] : []
        } catch {
            return [.invalid(place, expression, error.text)]
        }
    }
}

extension ResourceClaimRules {
    /// The names by which other parts of a claim may refer to its requests: `request` and `request/subrequest`.
    struct RequestNames {
        private var names: TextSet = []

        init(_ claim: ResourceV1.DeviceClaim) {
            for request in claim.requests {
                _ = self.names.insert(request.name)
                // A longer name is invalid, and must not be copied for each subrequest.
                guard request.name.utf8.count <= NameRules.labelMax else { continue }
                for inner in request.firstAvailable { _ = self.names.insert("\(request.name)/\(inner.name)") }
            }
        }

        func errors(ofList names: [String], in path: FieldPath) -> [FieldError] {
            DeviceCheck.eachDeclared(names, key: \.self, at: path.child("requests")) { self.errors(of: $0, $1) }
        }

        func errors(of name: String, _ path: FieldPath) -> [FieldError] {
            let parts = DeviceCheck.segments(of: name)
            let errors = parts.count > 2 ? [] : parts.flatMap { DeviceCheck.label($0, path) }
            let detail =
                "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
            return self.names.contains(name) ? errors : errors + [.invalid(path, name, detail)]
        }
    }
}
