internal import KubernetesAPI
internal import Wire

extension ConditionalDefaults {
    static func addDevices(_ table: inout RuleTable) {
        table.add(ResourceV1.ExactDeviceRequest.self) { Self.setCount(of: &$0.underlying) }
        table.add(ResourceV1.DeviceSubRequest.self) { Self.setCount(of: &$0.underlying) }
        table.add(ResourceV1.DeviceToleration.self) { $0.operator = $0.operator.orDefault(.equal) }
        table.add(ResourceV1beta2.ExactDeviceRequest.self) { Self.setCount(of: &$0.underlying) }
        table.add(ResourceV1beta2.DeviceSubRequest.self) { Self.setCount(of: &$0.underlying) }
        table.add(ResourceV1beta2.DeviceToleration.self) { $0.operator = $0.operator.orDefault(.equal) }
        table.add(ResourceV1beta1.DeviceRequest.self) { request in
            if !request.deviceClassName.isEmpty { Self.setCount(of: &request.underlying) }
        }
        table.add(ResourceV1beta1.DeviceSubRequest.self) { Self.setCount(of: &$0.underlying) }
        table.add(ResourceV1beta1.DeviceToleration.self) { $0.operator = $0.operator.orDefault(.equal) }
    }

    /// A request or subrequest of any version is for exactly one device, unless it says otherwise.
    private static func setCount(of request: inout Message) {
        guard let mode = request.schema.field(json: "allocationMode")?.number,
            let count = request.schema.field(json: "count")?.number
        else { return }
        let exact = Value.string("ExactCount")
        if !request.has(mode) { request[mode] = exact }
        if request[mode] == exact, !request.has(count) { request[count] = Value.int(1) }
    }
}
