// Made by protoc-gen-martlet from kubernetes/resource/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.resource.v1.
@usableFromInline package enum ResourceV1 {}

extension ResourceV1 {
    /// The values of `DeviceAllocationConfiguration.source`.
    @usableFromInline package struct AllocationConfigSource: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var fromClass: Self { Self(rawValue: "FromClass") }
        @inlinable package static var fromClaim: Self { Self(rawValue: "FromClaim") }
    }

    /// The values of `DeviceSubRequest.allocationMode`, `ExactDeviceRequest.allocationMode`.
    @usableFromInline package struct DeviceAllocationMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var exactCount: Self { Self(rawValue: "ExactCount") }
        @inlinable package static var all: Self { Self(rawValue: "All") }
    }

    /// The values of `DeviceTaint.effect`, `DeviceToleration.effect`.
    @usableFromInline package struct DeviceTaintEffect: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
        @inlinable package static var noSchedule: Self { Self(rawValue: "NoSchedule") }
        @inlinable package static var noExecute: Self { Self(rawValue: "NoExecute") }
    }

    /// The values of `DeviceToleration.operator`.
    @usableFromInline package struct DeviceTolerationOperator: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var exists: Self { Self(rawValue: "Exists") }
        @inlinable package static var equal: Self { Self(rawValue: "Equal") }
    }

    /// The state of an allocated device, as its driver reports it.
    ///
    /// k8s.io.api.resource.v1.AllocatedDeviceStatus
    package struct AllocatedDeviceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1172) }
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
        package var data: APIRuntime.RawExtension? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The addresses of a network device.
        package var networkData: ResourceV1.NetworkDeviceData? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The share that is meant, if several allocations share the device.
        package var shareID: String? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// The devices that a claim has been given.
    ///
    /// k8s.io.api.resource.v1.AllocationResult
    package struct AllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1173) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The devices and their configuration.
        package var devices: ResourceV1.DeviceAllocationResult {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The nodes that reach the devices. All when not set.
        package var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The time of the allocation, from which the wait for binding conditions is counted.
        package var allocationTimestamp: MetaV1.Time? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A CEL expression that selects devices.
    ///
    /// k8s.io.api.resource.v1.CELDeviceSelector
    package struct CELDeviceSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1174) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// True of a fitting `device`, which has a `driver`, and `attributes` and `capacity` by domain and name.
        package var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The amounts in which a shared device's capacity is handed out.
    ///
    /// k8s.io.api.resource.v1.CapacityRequestPolicy
    package struct CapacityRequestPolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1175) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The amount for a request that names none.
        package var `default`: Resource.Quantity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Up to 10 amounts in ascending order. A request is rounded up to the next one.
        package var validValues: [Resource.Quantity] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// A range of amounts, instead of `validValues`.
        package var validRange: ResourceV1.CapacityRequestPolicyRange? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The range of amounts that one allocation may take.
    ///
    /// k8s.io.api.resource.v1.CapacityRequestPolicyRange
    package struct CapacityRequestPolicyRange: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1176) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The smallest amount. Smaller requests are raised to it.
        package var min: Resource.Quantity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The largest amount. Larger requests do not fit the device.
        package var max: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Requests are rounded up to `min` plus a multiple of this.
        package var step: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The capacity that a request needs of each device.
    ///
    /// k8s.io.api.resource.v1.CapacityRequirements
    package struct CapacityRequirements: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1177) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The amounts, by the capacity's name. They are taken from a shared device; any other device must have at
        /// least as much.
        package var requests: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
    }

    /// An amount that the partitions of a device share.
    ///
    /// k8s.io.api.resource.v1.Counter
    package struct Counter: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1178) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The amount.
        package var value: Resource.Quantity {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Amounts that several devices of a pool draw on, such as the memory of a GPU that can be partitioned.
    ///
    /// k8s.io.api.resource.v1.CounterSet
    package struct CounterSet: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1179) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A DNS label that is unique in the pool.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The available amounts, by name.
        package var counters: [String: ResourceV1.Counter] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// A piece of hardware that can be allocated.
    ///
    /// k8s.io.api.resource.v1.Device
    package struct Device: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1180) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A DNS label that is unique in the pool.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The attributes, by name. At most 32, with the capacities.
        package var attributes: [String: ResourceV1.DeviceAttribute] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// The capacities, by name.
        package var capacity: [String: ResourceV1.DeviceCapacity] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// What the device takes from the pool's counter sets while it is allocated.
        package var consumesCounters: [ResourceV1.DeviceCounterConsumption] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The only node that reaches the device. It needs `perDeviceNodeSelection`.
        package var nodeName: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The nodes that reach the device, as one term. It needs `perDeviceNodeSelection`.
        package var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// True if every node reaches the device. It needs `perDeviceNodeSelection`.
        package var allNodes: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The driver's taints, which keep away the claims that do not tolerate them.
        package var taints: [ResourceV1.DeviceTaint] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// True if an allocation of the device holds only for the node that it was made for.
        package var bindsToNode: Bool? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Up to 4 conditions of the device's status, all of which must be true before a pod is bound.
        package var bindingConditions: [String] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// Up to 4 conditions of the device's status, any of which makes the scheduler give up the allocation.
        package var bindingFailureConditions: [String] {
            get { self.underlying[list: 11] }
            set { self.underlying[list: 11] = newValue }
        }
        /// True if several requests can share the device, each with a part of its capacity.
        package var allowMultipleAllocations: Bool? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// The node's own resources, such as CPU, that an allocation of the device takes.
        package var nodeAllocatableResourceMappings: [String: ResourceV1.NodeAllocatableResourceMapping] {
            get { self.underlying[map: 13] }
            set { self.underlying[map: 13] = newValue }
        }
    }

    /// Configuration that is handed to a driver with an allocation.
    ///
    /// k8s.io.api.resource.v1.DeviceAllocationConfiguration
    package struct DeviceAllocationConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1181) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// FromClass or FromClaim.
        package var source: ResourceV1.AllocationConfigSource {
            get { ResourceV1.AllocationConfigSource(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The names of the requests that it applies to. All when empty.
        package var requests: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The configuration itself.
        package var deviceConfiguration: ResourceV1.DeviceConfiguration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The allocated devices and their configuration.
    ///
    /// k8s.io.api.resource.v1.DeviceAllocationResult
    package struct DeviceAllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1182) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One entry for each device.
        package var results: [ResourceV1.DeviceRequestAllocationResult] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The classes' configuration, then the claim's.
        package var config: [ResourceV1.DeviceAllocationConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A value of exactly one type.
    ///
    /// k8s.io.api.resource.v1.DeviceAttribute
    package struct DeviceAttribute: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1183) }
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
        /// A list of numbers.
        package var ints: [Int64] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// A list of truth values.
        package var bools: [Bool] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// A list of texts.
        package var strings: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// A list of semantic versions.
        package var versions: [String] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
    }

    /// An amount that a device has.
    ///
    /// k8s.io.api.resource.v1.DeviceCapacity
    package struct DeviceCapacity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1184) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The amount.
        package var value: Resource.Quantity {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The amounts in which the capacity is handed out. It needs `allowMultipleAllocations`.
        package var requestPolicy: ResourceV1.CapacityRequestPolicy? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The devices that a claim asks for.
    ///
    /// k8s.io.api.resource.v1.DeviceClaim
    package struct DeviceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1185) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The requests, all of which must be met.
        package var requests: [ResourceV1.DeviceRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Conditions on the devices taken together.
        package var constraints: [ResourceV1.DeviceConstraint] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Configuration for drivers. It has no part in the choice of devices.
        package var config: [ResourceV1.DeviceClaimConfiguration] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// Configuration in a claim.
    ///
    /// k8s.io.api.resource.v1.DeviceClaimConfiguration
    package struct DeviceClaimConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1186) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The names of the requests that it applies to. All when empty.
        package var requests: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The configuration itself.
        package var deviceConfiguration: ResourceV1.DeviceConfiguration {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A sort of devices that claims can ask for by name.
    ///
    /// k8s.io.api.resource.v1.DeviceClass
    package struct DeviceClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1187) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The devices of the class and their configuration.
        package var spec: ResourceV1.DeviceClassSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Configuration in a class.
    ///
    /// k8s.io.api.resource.v1.DeviceClassConfiguration
    package struct DeviceClassConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1188) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The configuration itself.
        package var deviceConfiguration: ResourceV1.DeviceConfiguration {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A list of DeviceClass objects.
    ///
    /// k8s.io.api.resource.v1.DeviceClassList
    package struct DeviceClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1189) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1.DeviceClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The devices of a class and their configuration.
    ///
    /// k8s.io.api.resource.v1.DeviceClassSpec
    package struct DeviceClassSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1190) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Selectors that a device must all meet.
        package var selectors: [ResourceV1.DeviceSelector] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Configuration for every device that is claimed through the class.
        package var config: [ResourceV1.DeviceClassConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// An extended resource, such as `example.com/gpu`, by which containers can ask for these devices without a
        /// claim.
        package var extendedResourceName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Configuration for a driver.
    ///
    /// k8s.io.api.resource.v1.DeviceConfiguration
    package struct DeviceConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1191) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Parameters in the driver's own form.
        package var opaque: ResourceV1.OpaqueDeviceConfiguration? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A condition on several devices of a claim.
    ///
    /// k8s.io.api.resource.v1.DeviceConstraint
    package struct DeviceConstraint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1192) }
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
        /// An attribute, with its domain, whose value must differ between all the devices.
        package var distinctAttribute: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// What a device takes from one counter set.
    ///
    /// k8s.io.api.resource.v1.DeviceCounterConsumption
    package struct DeviceCounterConsumption: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1193) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the set.
        package var counterSet: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The amounts, by the counter's name.
        package var counters: [String: ResourceV1.Counter] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// A request for devices of one class.
    ///
    /// k8s.io.api.resource.v1.DeviceRequest
    package struct DeviceRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1194) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A DNS label by which containers, constraints and configuration refer to the request.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The devices that are needed, if there are no alternatives.
        package var exactly: ResourceV1.ExactDeviceRequest? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Up to 8 alternatives in the order of preference. The first that can be filled is used.
        package var firstAvailable: [ResourceV1.DeviceSubRequest] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A device that was allocated for a request.
    ///
    /// k8s.io.api.resource.v1.DeviceRequestAllocationResult
    package struct DeviceRequestAllocationResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1195) }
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
        /// The request's tolerations at the time of the allocation.
        package var tolerations: [ResourceV1.DeviceToleration] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// The device's binding conditions at the time of the allocation.
        package var bindingConditions: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// The device's binding failure conditions at the time of the allocation.
        package var bindingFailureConditions: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// A UUID that tells this allocation from the others of a shared device.
        package var shareID: String? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The amounts that this allocation takes from a shared device, after rounding.
        package var consumedCapacity: [String: Resource.Quantity] {
            get { self.underlying[map: 10] }
            set { self.underlying[map: 10] = newValue }
        }
    }

    /// A condition on a device.
    ///
    /// k8s.io.api.resource.v1.DeviceSelector
    package struct DeviceSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1196) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The condition in CEL.
        package var cel: ResourceV1.CELDeviceSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// One alternative of a request.
    ///
    /// k8s.io.api.resource.v1.DeviceSubRequest
    package struct DeviceSubRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1197) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A DNS label. Constraints and configuration refer to the alternative as `REQUEST/NAME`.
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
        package var selectors: [ResourceV1.DeviceSelector] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// ExactCount (the default), or All for every fitting device that the node reaches.
        package var allocationMode: ResourceV1.DeviceAllocationMode {
            get { ResourceV1.DeviceAllocationMode(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// The number of devices for ExactCount. The default is 1.
        package var count: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The taints that the devices may have. At most 16.
        package var tolerations: [ResourceV1.DeviceToleration] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// The capacity that is needed of each device.
        package var capacity: ResourceV1.CapacityRequirements? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// A mark on a device that affects the claims that do not tolerate it.
    ///
    /// k8s.io.api.resource.v1.DeviceTaint
    package struct DeviceTaint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1198) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The key, in the form of a label's.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value, in the form of a label's.
        package var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// NoSchedule prevents new use, NoExecute also evicts the pods that use the device, and None only informs.
        package var effect: ResourceV1.DeviceTaintEffect {
            get { ResourceV1.DeviceTaintEffect(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The time from which `tolerationSeconds` is counted. The server fills it in.
        package var timeAdded: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Permission to use devices with a matching taint.
    ///
    /// k8s.io.api.resource.v1.DeviceToleration
    package struct DeviceToleration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1199) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The taint's key. An empty key with the operator Exists matches all.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Equal, the default, compares the value. Exists matches any value.
        package var `operator`: ResourceV1.DeviceTolerationOperator {
            get { ResourceV1.DeviceTolerationOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The taint's value, for the operator Equal.
        package var value: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The taint's effect. All effects match when it is empty.
        package var effect: ResourceV1.DeviceTaintEffect {
            get { ResourceV1.DeviceTaintEffect(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// How long a NoExecute taint is tolerated. Forever when not set.
        package var tolerationSeconds: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A request for devices of one class.
    ///
    /// k8s.io.api.resource.v1.ExactDeviceRequest
    package struct ExactDeviceRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1200) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The DeviceClass.
        package var deviceClassName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Selectors that a device must meet beside the class's.
        package var selectors: [ResourceV1.DeviceSelector] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// ExactCount (the default), or All for every fitting device that the node reaches.
        package var allocationMode: ResourceV1.DeviceAllocationMode {
            get { ResourceV1.DeviceAllocationMode(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The number of devices for ExactCount. The default is 1.
        package var count: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Access to devices whatever other claims hold them. Needs the feature DRAAdminAccess.
        package var adminAccess: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The taints that the devices may have. At most 16.
        package var tolerations: [ResourceV1.DeviceToleration] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// The capacity that is needed of each device.
        package var capacity: ResourceV1.CapacityRequirements? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// The addresses of a network device.
    ///
    /// k8s.io.api.resource.v1.NetworkDeviceData
    package struct NetworkDeviceData: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1201) }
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

    /// How an allocated device counts as a resource of its node.
    ///
    /// k8s.io.api.resource.v1.NodeAllocatableResourceMapping
    package struct NodeAllocatableResourceMapping: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1202) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The capacity whose consumed amount is counted. Devices are counted when it is not set.
        package var capacityKey: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The factor for that count. It is 1 when not set.
        package var allocationMultiplier: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Parameters in a driver's own form.
    ///
    /// k8s.io.api.resource.v1.OpaqueDeviceConfiguration
    package struct OpaqueDeviceConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1203) }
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
    /// k8s.io.api.resource.v1.ResourceClaim
    package struct ResourceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1204) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The request. It cannot be changed.
        package var spec: ResourceV1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The allocation and its users.
        package var status: ResourceV1.ResourceClaimStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A user of a claim, in the claim's namespace.
    ///
    /// k8s.io.api.resource.v1.ResourceClaimConsumerReference
    package struct ResourceClaimConsumerReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1205) }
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
    /// k8s.io.api.resource.v1.ResourceClaimList
    package struct ResourceClaimList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1206) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1.ResourceClaim] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The request of a claim.
    ///
    /// k8s.io.api.resource.v1.ResourceClaimSpec
    package struct ResourceClaimSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1207) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The devices.
        package var devices: ResourceV1.DeviceClaim {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The allocation of a claim and its users.
    ///
    /// k8s.io.api.resource.v1.ResourceClaimStatus
    package struct ResourceClaimStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1208) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Set once devices have been allocated.
        package var allocation: ResourceV1.AllocationResult? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The users, at most 256. A pod that is not among them does not start.
        package var reservedFor: [ResourceV1.ResourceClaimConsumerReference] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The drivers' reports. Needs the feature DRAResourceClaimDeviceStatus.
        package var devices: [ResourceV1.AllocatedDeviceStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// A template from which each pod gets a ResourceClaim of its own.
    ///
    /// k8s.io.api.resource.v1.ResourceClaimTemplate
    package struct ResourceClaimTemplate: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1209) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The claims to make. It cannot be changed.
        package var spec: ResourceV1.ResourceClaimTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ResourceClaimTemplate objects.
    ///
    /// k8s.io.api.resource.v1.ResourceClaimTemplateList
    package struct ResourceClaimTemplateList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1210) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1.ResourceClaimTemplate] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The claims that a template makes.
    ///
    /// k8s.io.api.resource.v1.ResourceClaimTemplateSpec
    package struct ResourceClaimTemplateSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1211) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Their labels and annotations.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Their request.
        package var spec: ResourceV1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A set of devices of one driver, published in one or more slices.
    ///
    /// k8s.io.api.resource.v1.ResourcePool
    package struct ResourcePool: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1212) }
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
    /// k8s.io.api.resource.v1.ResourceSlice
    package struct ResourceSlice: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1213) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The devices and the nodes that reach them.
        package var spec: ResourceV1.ResourceSliceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ResourceSlice objects.
    ///
    /// k8s.io.api.resource.v1.ResourceSliceList
    package struct ResourceSliceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1214) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [ResourceV1.ResourceSlice] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Devices and the nodes that reach them: exactly one of nodeName, nodeSelector and allNodes is set.
    ///
    /// k8s.io.api.resource.v1.ResourceSliceSpec
    package struct ResourceSliceSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1215) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the driver. It cannot be changed.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pool that the slice is part of.
        package var pool: ResourceV1.ResourcePool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The node that has the devices. It cannot be changed.
        package var nodeName: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The nodes that reach the devices, in exactly one term.
        package var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Every node reaches the devices.
        package var allNodes: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// At most 128 devices.
        package var devices: [ResourceV1.Device] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// True if each device says by itself which nodes reach it.
        package var perDeviceNodeSelection: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Counter sets for the devices of the pool. A slice has either these or devices.
        package var sharedCounters: [ResourceV1.CounterSet] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
    }

}
