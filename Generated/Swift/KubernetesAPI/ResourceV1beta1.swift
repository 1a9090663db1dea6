// Made by protoc-gen-martlet from kubernetes/resource/v1beta1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.resource.v1beta1.
package enum ResourceV1beta1 {}

extension ResourceV1beta1 {
    /// k8s.io.api.resource.v1beta1.AllocatedDeviceStatus
    package struct AllocatedDeviceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1106) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var pool: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var device: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        package var data: APIRuntime.RawExtension {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var networkData: ResourceV1beta1.NetworkDeviceData? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.AllocationResult
    package struct AllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1107) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devices: ResourceV1beta1.DeviceAllocationResult {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.BasicDevice
    package struct BasicDevice: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1108) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var attributes: [String: ResourceV1beta1.DeviceAttribute] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        package var capacity: [String: ResourceV1beta1.DeviceCapacity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.CELDeviceSelector
    package struct CELDeviceSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1109) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.Device
    package struct Device: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1110) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var basic: ResourceV1beta1.BasicDevice? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceAllocationConfiguration
    package struct DeviceAllocationConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1111) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var source: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var requests: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceAllocationResult
    package struct DeviceAllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1112) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var results: [ResourceV1beta1.DeviceRequestAllocationResult] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var config: [ResourceV1beta1.DeviceAllocationConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceAttribute
    package struct DeviceAttribute: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1113) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var int: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var bool: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        package var string: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var version: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceCapacity
    package struct DeviceCapacity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1114) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var value: Resource.Quantity {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceClaim
    package struct DeviceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1115) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var requests: [ResourceV1beta1.DeviceRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var constraints: [ResourceV1beta1.DeviceConstraint] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var config: [ResourceV1beta1.DeviceClaimConfiguration] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceClaimConfiguration
    package struct DeviceClaimConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1116) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var requests: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceClass
    package struct DeviceClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1117) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var spec: ResourceV1beta1.DeviceClassSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceClassConfiguration
    package struct DeviceClassConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1118) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceClassList
    package struct DeviceClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1119) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var items: [ResourceV1beta1.DeviceClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceClassSpec
    package struct DeviceClassSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1120) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var selectors: [ResourceV1beta1.DeviceSelector] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var config: [ResourceV1beta1.DeviceClassConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceConfiguration
    package struct DeviceConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1121) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var opaque: ResourceV1beta1.OpaqueDeviceConfiguration? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceConstraint
    package struct DeviceConstraint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1122) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var requests: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var matchAttribute: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceRequest
    package struct DeviceRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1123) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var deviceClassName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var selectors: [ResourceV1beta1.DeviceSelector] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var allocationMode: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var count: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var adminAccess: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceRequestAllocationResult
    package struct DeviceRequestAllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1124) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var request: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var driver: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var pool: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var device: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var adminAccess: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.DeviceSelector
    package struct DeviceSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1125) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cel: ResourceV1beta1.CELDeviceSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.NetworkDeviceData
    package struct NetworkDeviceData: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1126) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var interfaceName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var ips: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var hardwareAddress: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.OpaqueDeviceConfiguration
    package struct OpaqueDeviceConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1127) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var parameters: APIRuntime.RawExtension {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaim
    package struct ResourceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1128) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var spec: ResourceV1beta1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var status: ResourceV1beta1.ResourceClaimStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaimConsumerReference
    package struct ResourceClaimConsumerReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1129) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var apiGroup: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var resource: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var name: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var uid: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaimList
    package struct ResourceClaimList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1130) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var items: [ResourceV1beta1.ResourceClaim] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaimSpec
    package struct ResourceClaimSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1131) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devices: ResourceV1beta1.DeviceClaim {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaimStatus
    package struct ResourceClaimStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1132) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var allocation: ResourceV1beta1.AllocationResult? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        package var reservedFor: [ResourceV1beta1.ResourceClaimConsumerReference] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var devices: [ResourceV1beta1.AllocatedDeviceStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplate
    package struct ResourceClaimTemplate: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1133) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var spec: ResourceV1beta1.ResourceClaimTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplateList
    package struct ResourceClaimTemplateList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1134) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var items: [ResourceV1beta1.ResourceClaimTemplate] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplateSpec
    package struct ResourceClaimTemplateSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1135) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var spec: ResourceV1beta1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourcePool
    package struct ResourcePool: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1136) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var generation: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var resourceSliceCount: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceSlice
    package struct ResourceSlice: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1137) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var spec: ResourceV1beta1.ResourceSliceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceSliceList
    package struct ResourceSliceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1138) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var items: [ResourceV1beta1.ResourceSlice] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.resource.v1beta1.ResourceSliceSpec
    package struct ResourceSliceSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1139) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var pool: ResourceV1beta1.ResourcePool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var nodeName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var allNodes: Bool {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var devices: [ResourceV1beta1.Device] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

}
