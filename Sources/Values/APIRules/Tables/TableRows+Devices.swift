internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addDevices(_ rows: inout Registration) {
        Self.addClaims(ResourceV1.ResourceClaim.self, ResourceV1.ResourceClaimTemplate.self, to: &rows)
        Self.addSlices(ResourceV1.ResourceSlice.self, ResourceV1.DeviceClass.self, to: &rows)
        Self.addClaims(ResourceV1beta2.ResourceClaim.self, ResourceV1beta2.ResourceClaimTemplate.self, to: &rows)
        Self.addSlices(ResourceV1beta2.ResourceSlice.self, ResourceV1beta2.DeviceClass.self, to: &rows)
        Self.addClaims(ResourceV1beta1.ResourceClaim.self, ResourceV1beta1.ResourceClaimTemplate.self, to: &rows)
        Self.addSlices(ResourceV1beta1.ResourceSlice.self, ResourceV1beta1.DeviceClass.self, to: &rows)
        rows.add(
            ResourceV1beta2.DeviceTaintRule.self,
            columns: [.objectName(), "Key", "Value", "Effect", "TimeAdded", "Age"]
        ) { rule, name, age in
            let taint = rule.spec.taint
            let added = taint.timeAdded.map { JSONValue.age(of: $0) } ?? ""
            return [
                name, .string(taint.key), .string(taint.value), .string(taint.effect.rawValue), added, age,
            ]
        }
    }

    private static func addClaims<Claim: TypedMessage, Template: TypedMessage>(
        _ claims: Claim.Type,
        _ templates: Template.Type,
        to rows: inout Registration
    ) {
        rows.add(templates, columns: [.objectName(), "Age"]) { _, name, age in [name, age] }
        rows.add(claims, columns: [.objectName(), "State", "Age"]) { served, name, age in
            let converted = DeviceConversion.convert(served.underlying, to: ResourceV1.ResourceClaim.schema)
            let claim = ResourceV1.ResourceClaim(underlying: converted)
            var states = claim.metadata.deletionTimestamp == nil ? [] : ["deleted"]
            if claim.status.allocation != nil { states.append("allocated") }
            if !claim.status.reservedFor.isEmpty { states.append("reserved") }
            return [name, .string(states.joined(separator: ",").orDefault("pending")), age]
        }
    }

    private static func addSlices<Slice: TypedMessage, Class: TypedMessage>(
        _ slices: Slice.Type,
        _ classes: Class.Type,
        to rows: inout Registration
    ) {
        rows.add(classes, columns: [.objectName(), "Age"]) { _, name, age in [name, age] }
        rows.add(slices, columns: [.objectName(), "Node", "Driver", "Pool", "Age"]) { served, name, age in
            let converted = DeviceConversion.convert(served.underlying, to: ResourceV1.ResourceSlice.schema)
            let spec = ResourceV1.ResourceSlice(underlying: converted).spec
            return [name, .string(spec.nodeName ?? ""), .string(spec.driver), .string(spec.pool.name), age]
        }
    }
}
