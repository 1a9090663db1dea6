internal import KubernetesAPI
internal import Wire

extension ConditionalDefaults {
    static func addDevices(_ table: inout RuleTable) {
        table.add(ResourceV1beta1.DeviceRequest.self) { request in
            request.allocationMode = request.allocationMode.orDefault("ExactCount")
            if request.allocationMode == "ExactCount", request.count == 0 { request.count = 1 }
        }
    }
}
