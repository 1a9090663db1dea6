internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addDevices(_ rows: inout Registration) {
        rows.add(ResourceV1beta1.DeviceClass.self, columns: [.objectName(), "Age"]) { _, name, age, _ in [name, age] }
        rows.add(ResourceV1beta1.ResourceClaimTemplate.self, columns: [.objectName(), "Age"]) { _, name, age, _ in
            [name, age]
        }
        rows.add(ResourceV1beta1.ResourceClaim.self, columns: [.objectName(), "State", "Age"]) { claim, name, age, _ in
            var states = claim.metadata.deletionTimestamp == nil ? [] : ["deleted"]
            if claim.status.allocation != nil { states.append("allocated") }
            if !claim.status.reservedFor.isEmpty { states.append("reserved") }
            return [name, .string(states.joined(separator: ",").orDefault("pending")), age]
        }
        rows.add(
            ResourceV1beta1.ResourceSlice.self,
            columns: [.objectName(), "Node", "Driver", "Pool", "Age"]
        ) { slice, name, age, _ in
            [name, .string(slice.spec.nodeName), .string(slice.spec.driver), .string(slice.spec.pool.name), age]
        }
    }
}
