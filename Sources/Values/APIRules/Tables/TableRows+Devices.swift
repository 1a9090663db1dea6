internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addDevices(_ rows: inout Registration) {
        rows.add(ResourceV1.DeviceClass.self, columns: [.objectName(), "Age"]) { _, name, age in [name, age] }
        rows.add(ResourceV1.ResourceClaimTemplate.self, columns: [.objectName(), "Age"]) { _, name, age in [name, age] }
        rows.add(ResourceV1.ResourceClaim.self, columns: [.objectName(), "State", "Age"]) { claim, name, age in
            var states = claim.metadata.deletionTimestamp == nil ? [] : ["deleted"]
            if claim.status.allocation != nil { states.append("allocated") }
            if !claim.status.reservedFor.isEmpty { states.append("reserved") }
            return [name, .string(states.joined(separator: ",").orDefault("pending")), age]
        }
        let sliceColumns: [TableColumn] = [.objectName(), "Node", "Driver", "Pool", "Age"]
        rows.add(ResourceV1.ResourceSlice.self, columns: sliceColumns) { slice, name, age in
            [name, .string(slice.spec.nodeName ?? ""), .string(slice.spec.driver), .string(slice.spec.pool.name), age]
        }
        let ruleColumns: [TableColumn] = [.objectName(), "Key", "Value", "Effect", "TimeAdded", "Age"]
        rows.add(ResourceV1.DeviceTaintRule.self, columns: ruleColumns) { rule, name, age in
            let taint = rule.spec.taint
            let added = taint.timeAdded.map { JSONValue.age(of: $0) } ?? ""
            return [name, .string(taint.key), .string(taint.value), .string(taint.effect.rawValue), added, age]
        }
        Self.addBetaDevices(&rows)
    }

    private static func addBetaDevices(_ rows: inout Registration) {
        typealias Beta1 = ResourceV1beta1
        typealias Beta2 = ResourceV1beta2
        rows.share(ResourceV1.DeviceClass.schema, with: Beta1.DeviceClass.schema, Beta2.DeviceClass.schema)
        rows.share(ResourceV1.DeviceTaintRule.schema, with: Beta2.DeviceTaintRule.schema)
        rows.share(ResourceV1.ResourceClaim.schema, with: Beta1.ResourceClaim.schema, Beta2.ResourceClaim.schema)
        rows.share(ResourceV1.ResourceSlice.schema, with: Beta1.ResourceSlice.schema, Beta2.ResourceSlice.schema)
        let templates = ResourceV1.ResourceClaimTemplate.schema
        rows.share(templates, with: Beta1.ResourceClaimTemplate.schema, Beta2.ResourceClaimTemplate.schema)
    }
}
