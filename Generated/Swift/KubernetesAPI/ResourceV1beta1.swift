// Made by protoc-gen-martlet from kubernetes/resource/v1beta1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.resource.v1beta1.
package enum ResourceV1beta1 {}

extension ResourceV1beta1 {
    /// The state of an allocated device, as its driver reports it.
    ///
    /// k8s.io.api.resource.v1beta1.AllocatedDeviceStatus
    package struct AllocatedDeviceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1106) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the device's driver.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the device's pool.
        package var pool: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name of the device in its pool.
        package var device: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Observations of the device.
        package var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Data in the driver's own form.
        package var data: APIRuntime.RawExtension {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The addresses of a network device.
        package var networkData: ResourceV1beta1.NetworkDeviceData? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// The devices that a claim has been given.
    ///
    /// k8s.io.api.resource.v1beta1.AllocationResult
    package struct AllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1107) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The devices and their configuration.
        package var devices: ResourceV1beta1.DeviceAllocationResult {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The nodes that reach the devices. All when not set.
        package var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The properties of a device. A name without a domain is in the domain of the driver.
    ///
    /// k8s.io.api.resource.v1beta1.BasicDevice
    package struct BasicDevice: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1108) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The attributes, by name. At most 32, with the capacities.
        package var attributes: [String: ResourceV1beta1.DeviceAttribute] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// The capacities, by name.
        package var capacity: [String: ResourceV1beta1.DeviceCapacity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// A CEL expression that selects devices.
    ///
    /// k8s.io.api.resource.v1beta1.CELDeviceSelector
    package struct CELDeviceSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1109) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// True of a fitting `device`, which has a `driver`, and `attributes` and `capacity` by domain and name.
        package var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A piece of hardware that can be allocated.
    ///
    /// k8s.io.api.resource.v1beta1.Device
    package struct Device: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1110) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A DNS label that is unique in the pool.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Its properties.
        package var basic: ResourceV1beta1.BasicDevice? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Configuration that is handed to a driver with an allocation.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceAllocationConfiguration
    package struct DeviceAllocationConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1111) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// FromClass or FromClaim.
        package var source: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The names of the requests that it applies to. All when empty.
        package var requests: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The configuration itself.
        package var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The allocated devices and their configuration.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceAllocationResult
    package struct DeviceAllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1112) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One entry for each device.
        package var results: [ResourceV1beta1.DeviceRequestAllocationResult] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The classes' configuration, then the claim's.
        package var config: [ResourceV1beta1.DeviceAllocationConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A value of exactly one type.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceAttribute
    package struct DeviceAttribute: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1113) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A number.
        package var int: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// True or false.
        package var bool: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A text of at most 64 bytes.
        package var string: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A semantic version of at most 64 bytes.
        package var version: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// An amount that a device has.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceCapacity
    package struct DeviceCapacity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1114) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The amount.
        package var value: Resource.Quantity {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The devices that a claim asks for.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClaim
    package struct DeviceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1115) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The requests, all of which must be met.
        package var requests: [ResourceV1beta1.DeviceRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Conditions on the devices taken together.
        package var constraints: [ResourceV1beta1.DeviceConstraint] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Configuration for drivers. It has no part in the choice of devices.
        package var config: [ResourceV1beta1.DeviceClaimConfiguration] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// Configuration in a claim.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClaimConfiguration
    package struct DeviceClaimConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1116) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The names of the requests that it applies to. All when empty.
        package var requests: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The configuration itself.
        package var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A sort of devices that claims can ask for by name.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClass
    package struct DeviceClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1117) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The devices of the class and their configuration.
        package var spec: ResourceV1beta1.DeviceClassSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Configuration in a class.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClassConfiguration
    package struct DeviceClassConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1118) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The configuration itself.
        package var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A list of DeviceClass objects.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClassList
    package struct DeviceClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1119) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1beta1.DeviceClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The devices of a class and their configuration.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClassSpec
    package struct DeviceClassSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1120) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Selectors that a device must all meet.
        package var selectors: [ResourceV1beta1.DeviceSelector] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Configuration for every device that is claimed through the class.
        package var config: [ResourceV1beta1.DeviceClassConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Configuration for a driver.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceConfiguration
    package struct DeviceConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1121) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Parameters in the driver's own form.
        package var opaque: ResourceV1beta1.OpaqueDeviceConfiguration? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A condition on several devices of a claim.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceConstraint
    package struct DeviceConstraint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1122) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The names of the requests that it applies to. All when empty.
        package var requests: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// An attribute, with its domain, that all the devices must have with the same type and value.
        package var matchAttribute: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A request for devices of one class.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceRequest
    package struct DeviceRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1123) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A DNS label by which containers, constraints and configuration refer to the request.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The DeviceClass.
        package var deviceClassName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Selectors that a device must meet beside the class's.
        package var selectors: [ResourceV1beta1.DeviceSelector] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// ExactCount (the default), or All for every fitting device that the node reaches.
        package var allocationMode: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The number of devices for ExactCount. The default is 1.
        package var count: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Access to devices whatever other claims hold them. Needs the feature DRAAdminAccess.
        package var adminAccess: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// A device that was allocated for a request.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceRequestAllocationResult
    package struct DeviceRequestAllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1124) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the request.
        package var request: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the device's driver.
        package var driver: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name of the device's pool.
        package var pool: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The name of the device in its pool.
        package var device: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The device stays free for other claims. Needs the feature DRAAdminAccess.
        package var adminAccess: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A condition on a device.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceSelector
    package struct DeviceSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1125) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The condition in CEL.
        package var cel: ResourceV1beta1.CELDeviceSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// The addresses of a network device.
    ///
    /// k8s.io.api.resource.v1beta1.NetworkDeviceData
    package struct NetworkDeviceData: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1126) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the interface.
        package var interfaceName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// IP addresses with their prefix lengths.
        package var ips: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The MAC address or its like.
        package var hardwareAddress: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Parameters in a driver's own form.
    ///
    /// k8s.io.api.resource.v1beta1.OpaqueDeviceConfiguration
    package struct OpaqueDeviceConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1127) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The driver that they are for.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A JSON object of at most 10 KiB.
        package var parameters: APIRuntime.RawExtension {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A request for devices, which pods refer to.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaim
    package struct ResourceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1128) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The request. It cannot be changed.
        package var spec: ResourceV1beta1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The allocation and its users.
        package var status: ResourceV1beta1.ResourceClaimStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A user of a claim, in the claim's namespace.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimConsumerReference
    package struct ResourceClaimConsumerReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1129) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Its API group; empty for the core group.
        package var apiGroup: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Its resource: pods.
        package var resource: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Its name.
        package var name: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Its UID.
        package var uid: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of ResourceClaim objects.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimList
    package struct ResourceClaimList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1130) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1beta1.ResourceClaim] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The request of a claim.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimSpec
    package struct ResourceClaimSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1131) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The devices.
        package var devices: ResourceV1beta1.DeviceClaim {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The allocation of a claim and its users.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimStatus
    package struct ResourceClaimStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1132) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Set once devices have been allocated.
        package var allocation: ResourceV1beta1.AllocationResult? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The users, at most 256. A pod that is not among them does not start.
        package var reservedFor: [ResourceV1beta1.ResourceClaimConsumerReference] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The drivers' reports. Needs the feature DRAResourceClaimDeviceStatus.
        package var devices: [ResourceV1beta1.AllocatedDeviceStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// A template from which each pod gets a ResourceClaim of its own.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplate
    package struct ResourceClaimTemplate: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1133) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The claims to make. It cannot be changed.
        package var spec: ResourceV1beta1.ResourceClaimTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ResourceClaimTemplate objects.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplateList
    package struct ResourceClaimTemplateList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1134) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1beta1.ResourceClaimTemplate] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The claims that a template makes.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplateSpec
    package struct ResourceClaimTemplateSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1135) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Their labels and annotations.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Their request.
        package var spec: ResourceV1beta1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A set of devices of one driver, published in one or more slices.
    ///
    /// k8s.io.api.resource.v1beta1.ResourcePool
    package struct ResourcePool: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1136) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// DNS names parted by slashes; often the name of a node. It cannot be changed.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Only the slices of the highest generation count.
        package var generation: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of slices in this generation.
        package var resourceSliceCount: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Devices of a pool, as their driver publishes them.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceSlice
    package struct ResourceSlice: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1137) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The devices and the nodes that reach them.
        package var spec: ResourceV1beta1.ResourceSliceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ResourceSlice objects.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceSliceList
    package struct ResourceSliceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1138) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1beta1.ResourceSlice] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Devices and the nodes that reach them: exactly one of nodeName, nodeSelector and allNodes is set.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceSliceSpec
    package struct ResourceSliceSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1139) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the driver. It cannot be changed.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pool that the slice is part of.
        package var pool: ResourceV1beta1.ResourcePool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The node that has the devices. It cannot be changed.
        package var nodeName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The nodes that reach the devices, in exactly one term.
        package var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Every node reaches the devices.
        package var allNodes: Bool {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// At most 128 devices.
        package var devices: [ResourceV1beta1.Device] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

}
