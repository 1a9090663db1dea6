// Made by protoc-gen-martlet from kubernetes/resource/v1beta1.proto. Do not edit.

/// The types of `k8s.io.api.resource.v1beta1`.
public enum ResourceV1beta1 {}

extension ResourceV1beta1 {
    /// The state of an allocated device, as its driver reports it.
    ///
    /// k8s.io.api.resource.v1beta1.AllocatedDeviceStatus
    public struct AllocatedDeviceStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 686) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            driver: String = "",
            pool: String = "",
            device: String = "",
            shareID: String? = nil,
            conditions: [MetaV1.Condition] = [],
            data: APIRuntime.RawExtension? = nil,
            networkData: ResourceV1beta1.NetworkDeviceData? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.driver = driver
            self.pool = pool
            self.device = device
            self.shareID = shareID
            self.conditions = conditions
            self.data = data
            self.networkData = networkData
        }
        /// The name of the device's driver.
        public var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the device's pool.
        public var pool: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name of the device in its pool.
        public var device: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Observations of the device.
        public var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Data in the driver's own form.
        public var data: APIRuntime.RawExtension? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The addresses of a network device.
        public var networkData: ResourceV1beta1.NetworkDeviceData? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The share that is meant, if several allocations share the device.
        public var shareID: String? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// The devices that a claim has been given.
    ///
    /// k8s.io.api.resource.v1beta1.AllocationResult
    public struct AllocationResult: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 687) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            devices: ResourceV1beta1.DeviceAllocationResult = .init(),
            nodeSelector: CoreV1.NodeSelector? = nil,
            allocationTimestamp: MetaV1.Time? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.devices = devices
            self.nodeSelector = nodeSelector
            self.allocationTimestamp = allocationTimestamp
        }
        /// The devices and their configuration.
        public var devices: ResourceV1beta1.DeviceAllocationResult {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The nodes that reach the devices. All when not set.
        public var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The time of the allocation, from which the wait for binding conditions is counted.
        public var allocationTimestamp: MetaV1.Time? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The properties of a device. A name without a domain is in the domain of the driver.
    ///
    /// k8s.io.api.resource.v1beta1.BasicDevice
    public struct BasicDevice: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 688) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            attributes: [String: ResourceV1beta1.DeviceAttribute] = [:],
            capacity: [String: ResourceV1beta1.DeviceCapacity] = [:],
            consumesCounters: [ResourceV1beta1.DeviceCounterConsumption] = [],
            nodeName: String? = nil,
            nodeSelector: CoreV1.NodeSelector? = nil,
            allNodes: Bool? = nil,
            taints: [ResourceV1beta1.DeviceTaint] = [],
            bindsToNode: Bool? = nil,
            bindingConditions: [String] = [],
            bindingFailureConditions: [String] = [],
            allowMultipleAllocations: Bool? = nil,
            nodeAllocatableResources: [String: ResourceV1beta1.NodeAllocatableResource] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.attributes = attributes
            self.capacity = capacity
            self.consumesCounters = consumesCounters
            self.nodeName = nodeName
            self.nodeSelector = nodeSelector
            self.allNodes = allNodes
            self.taints = taints
            self.bindsToNode = bindsToNode
            self.bindingConditions = bindingConditions
            self.bindingFailureConditions = bindingFailureConditions
            self.allowMultipleAllocations = allowMultipleAllocations
            self.nodeAllocatableResources = nodeAllocatableResources
        }
        /// The attributes, by name. At most 32, with the capacities.
        public var attributes: [String: ResourceV1beta1.DeviceAttribute] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// The capacities, by name.
        public var capacity: [String: ResourceV1beta1.DeviceCapacity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// What the device takes from the pool's counter sets while it is allocated.
        public var consumesCounters: [ResourceV1beta1.DeviceCounterConsumption] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The only node that reaches the device. It needs `perDeviceNodeSelection`.
        public var nodeName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The nodes that reach the device, as one term. It needs `perDeviceNodeSelection`.
        public var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// True if every node reaches the device. It needs `perDeviceNodeSelection`.
        public var allNodes: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The driver's taints, which keep away the claims that do not tolerate them.
        public var taints: [ResourceV1beta1.DeviceTaint] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// True if an allocation of the device holds only for the node that it was made for.
        public var bindsToNode: Bool? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Up to 4 conditions of the device's status, all of which must be true before a pod is bound.
        public var bindingConditions: [String] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// Up to 4 conditions of the device's status, any of which makes the scheduler give up the allocation.
        public var bindingFailureConditions: [String] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// True if several requests can share the device, each with a part of its capacity.
        public var allowMultipleAllocations: Bool? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The node's own resources, such as CPU, that an allocation of the device takes.
        public var nodeAllocatableResources: [String: ResourceV1beta1.NodeAllocatableResource] {
            get { self.underlying[map: 14] }
            set { self.underlying[map: 14] = newValue }
        }
    }

    /// A CEL expression that selects devices.
    ///
    /// k8s.io.api.resource.v1beta1.CELDeviceSelector
    public struct CELDeviceSelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 689) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            expression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.expression = expression
        }
        /// True of a fitting `device`, which has a `driver`, and `attributes` and `capacity` by domain and name.
        public var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The amounts in which a shared device's capacity is handed out.
    ///
    /// k8s.io.api.resource.v1beta1.CapacityRequestPolicy
    public struct CapacityRequestPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 690) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            `default`: Resource.Quantity? = nil,
            validValues: [Resource.Quantity] = [],
            validRange: ResourceV1beta1.CapacityRequestPolicyRange? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.`default` = `default`
            self.validValues = validValues
            self.validRange = validRange
        }
        /// The amount for a request that names none.
        public var `default`: Resource.Quantity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Up to 10 amounts in ascending order. A request is rounded up to the next one.
        public var validValues: [Resource.Quantity] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// A range of amounts, instead of `validValues`.
        public var validRange: ResourceV1beta1.CapacityRequestPolicyRange? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The range of amounts that one allocation may take.
    ///
    /// k8s.io.api.resource.v1beta1.CapacityRequestPolicyRange
    public struct CapacityRequestPolicyRange: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 691) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            min: Resource.Quantity? = nil,
            max: Resource.Quantity? = nil,
            step: Resource.Quantity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.min = min
            self.max = max
            self.step = step
        }
        /// The smallest amount. Smaller requests are raised to it.
        public var min: Resource.Quantity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The largest amount. Larger requests do not fit the device.
        public var max: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Requests are rounded up to `min` plus a multiple of this.
        public var step: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The capacity that a request needs of each device.
    ///
    /// k8s.io.api.resource.v1beta1.CapacityRequirements
    public struct CapacityRequirements: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 692) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requests: [String: Resource.Quantity] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.requests = requests
        }
        /// The amounts, by the capacity's name. They are taken from a shared device; any other device must have at
        /// least as much.
        public var requests: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
    }

    /// An amount that the partitions of a device share.
    ///
    /// k8s.io.api.resource.v1beta1.Counter
    public struct Counter: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 693) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            value: Resource.Quantity = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.value = value
        }
        /// The amount.
        public var value: Resource.Quantity {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Amounts that several devices of a pool draw on, such as the memory of a GPU that can be partitioned.
    ///
    /// k8s.io.api.resource.v1beta1.CounterSet
    public struct CounterSet: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 694) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            counters: [String: ResourceV1beta1.Counter] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.counters = counters
        }
        /// A DNS label that is unique in the pool.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The available amounts, by name.
        public var counters: [String: ResourceV1beta1.Counter] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// A piece of hardware that can be allocated.
    ///
    /// k8s.io.api.resource.v1beta1.Device
    public struct Device: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 695) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            basic: ResourceV1beta1.BasicDevice? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.basic = basic
        }
        /// A DNS label that is unique in the pool.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Its properties.
        public var basic: ResourceV1beta1.BasicDevice? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Configuration that is handed to a driver with an allocation.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceAllocationConfiguration
    public struct DeviceAllocationConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 696) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            source: ResourceV1.AllocationConfigSource = .unset,
            requests: [String] = [],
            opaque: ResourceV1beta1.OpaqueDeviceConfiguration? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.source = source
            self.requests = requests
            self.opaque = opaque
        }
        /// FromClass or FromClaim.
        public var source: ResourceV1.AllocationConfigSource {
            get { ResourceV1.AllocationConfigSource(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The names of the requests that it applies to. All when empty.
        public var requests: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The configuration itself.
        public var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Parameters in the driver's own form.
        public var opaque: ResourceV1beta1.OpaqueDeviceConfiguration? {
            get { self.deviceConfiguration.opaque }
            set { self.deviceConfiguration.opaque = newValue }
        }
    }

    /// The allocated devices and their configuration.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceAllocationResult
    public struct DeviceAllocationResult: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 697) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            results: [ResourceV1beta1.DeviceRequestAllocationResult] = [],
            config: [ResourceV1beta1.DeviceAllocationConfiguration] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.results = results
            self.config = config
        }
        /// One entry for each device.
        public var results: [ResourceV1beta1.DeviceRequestAllocationResult] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The classes' configuration, then the claim's.
        public var config: [ResourceV1beta1.DeviceAllocationConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A value of exactly one type.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceAttribute
    public struct DeviceAttribute: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 698) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            int: Int64? = nil,
            bool: Bool? = nil,
            string: String? = nil,
            version: String? = nil,
            ints: [Int64] = [],
            bools: [Bool] = [],
            strings: [String] = [],
            versions: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.int = int
            self.bool = bool
            self.string = string
            self.version = version
            self.ints = ints
            self.bools = bools
            self.strings = strings
            self.versions = versions
        }
        /// A number.
        public var int: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// True or false.
        public var bool: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A text of at most 64 bytes.
        public var string: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A semantic version of at most 64 bytes.
        public var version: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// A list of numbers.
        public var ints: [Int64] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// A list of truth values.
        public var bools: [Bool] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// A list of texts.
        public var strings: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// A list of semantic versions.
        public var versions: [String] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
    }

    /// An amount that a device has.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceCapacity
    public struct DeviceCapacity: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 699) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            value: Resource.Quantity = .init(),
            requestPolicy: ResourceV1beta1.CapacityRequestPolicy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.value = value
            self.requestPolicy = requestPolicy
        }
        /// The amount.
        public var value: Resource.Quantity {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The amounts in which the capacity is handed out. It needs `allowMultipleAllocations`.
        public var requestPolicy: ResourceV1beta1.CapacityRequestPolicy? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The devices that a claim asks for.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClaim
    public struct DeviceClaim: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 700) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requests: [ResourceV1beta1.DeviceRequest] = [],
            constraints: [ResourceV1beta1.DeviceConstraint] = [],
            config: [ResourceV1beta1.DeviceClaimConfiguration] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.requests = requests
            self.constraints = constraints
            self.config = config
        }
        /// The requests, all of which must be met.
        public var requests: [ResourceV1beta1.DeviceRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Conditions on the devices taken together.
        public var constraints: [ResourceV1beta1.DeviceConstraint] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Configuration for drivers. It has no part in the choice of devices.
        public var config: [ResourceV1beta1.DeviceClaimConfiguration] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// Configuration in a claim.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClaimConfiguration
    public struct DeviceClaimConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 701) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requests: [String] = [],
            opaque: ResourceV1beta1.OpaqueDeviceConfiguration? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.requests = requests
            self.opaque = opaque
        }
        /// The names of the requests that it applies to. All when empty.
        public var requests: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The configuration itself.
        public var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Parameters in the driver's own form.
        public var opaque: ResourceV1beta1.OpaqueDeviceConfiguration? {
            get { self.deviceConfiguration.opaque }
            set { self.deviceConfiguration.opaque = newValue }
        }
    }

    /// A sort of devices that claims can ask for by name.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClass
    public struct DeviceClass: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 702) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: ResourceV1beta1.DeviceClassSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The devices of the class and their configuration.
        public var spec: ResourceV1beta1.DeviceClassSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Configuration in a class.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClassConfiguration
    public struct DeviceClassConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 703) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            opaque: ResourceV1beta1.OpaqueDeviceConfiguration? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.opaque = opaque
        }
        /// The configuration itself.
        public var deviceConfiguration: ResourceV1beta1.DeviceConfiguration {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Parameters in the driver's own form.
        public var opaque: ResourceV1beta1.OpaqueDeviceConfiguration? {
            get { self.deviceConfiguration.opaque }
            set { self.deviceConfiguration.opaque = newValue }
        }
    }

    /// A list of DeviceClass objects.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceClassList
    package struct DeviceClassList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 704) }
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
    public struct DeviceClassSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 705) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            selectors: [ResourceV1beta1.DeviceSelector] = [],
            config: [ResourceV1beta1.DeviceClassConfiguration] = [],
            extendedResourceName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.selectors = selectors
            self.config = config
            self.extendedResourceName = extendedResourceName
        }
        /// Selectors that a device must all meet.
        public var selectors: [ResourceV1beta1.DeviceSelector] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Configuration for every device that is claimed through the class.
        public var config: [ResourceV1beta1.DeviceClassConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// An extended resource, such as `example.com/gpu`, by which containers can ask for these devices without a
        /// claim.
        public var extendedResourceName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Configuration for a driver.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceConfiguration
    public struct DeviceConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 706) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            opaque: ResourceV1beta1.OpaqueDeviceConfiguration? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.opaque = opaque
        }
        /// Parameters in the driver's own form.
        public var opaque: ResourceV1beta1.OpaqueDeviceConfiguration? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A condition on several devices of a claim.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceConstraint
    public struct DeviceConstraint: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 707) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requests: [String] = [],
            matchAttribute: String? = nil,
            distinctAttribute: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.requests = requests
            self.matchAttribute = matchAttribute
            self.distinctAttribute = distinctAttribute
        }
        /// The names of the requests that it applies to. All when empty.
        public var requests: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// An attribute, with its domain, that all the devices must have with the same type and value.
        public var matchAttribute: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// An attribute, with its domain, whose value must differ between all the devices.
        public var distinctAttribute: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// What a device takes from one counter set.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceCounterConsumption
    public struct DeviceCounterConsumption: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 708) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            counterSet: String = "",
            counters: [String: ResourceV1beta1.Counter] = [:],
            compatibilityGroups: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.counterSet = counterSet
            self.counters = counters
            self.compatibilityGroups = compatibilityGroups
        }
        /// The name of the set.
        public var counterSet: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The amounts, by the counter's name.
        public var counters: [String: ResourceV1beta1.Counter] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// Devices that share the counters are allocated together only if they have one of these groups in common.
        public var compatibilityGroups: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// An attribute that a request computes from each device, for its constraints.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceDerivedAttribute
    public struct DeviceDerivedAttribute: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 709) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            expression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.expression = expression
        }
        /// The name by which constraints refer to it.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The CEL expression that gives its value.
        public var expression: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A request for devices of one class.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceRequest
    public struct DeviceRequest: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 710) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            deviceClassName: String = "",
            selectors: [ResourceV1beta1.DeviceSelector] = [],
            allocationMode: String = "",
            count: Int64 = 0,
            adminAccess: Bool? = nil,
            firstAvailable: [ResourceV1beta1.DeviceSubRequest] = [],
            tolerations: [ResourceV1beta1.DeviceToleration] = [],
            capacity: ResourceV1beta1.CapacityRequirements? = nil,
            derivedAttributes: [ResourceV1beta1.DeviceDerivedAttribute] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.deviceClassName = deviceClassName
            self.selectors = selectors
            self.allocationMode = allocationMode
            self.count = count
            self.adminAccess = adminAccess
            self.firstAvailable = firstAvailable
            self.tolerations = tolerations
            self.capacity = capacity
            self.derivedAttributes = derivedAttributes
        }
        /// A DNS label by which containers, constraints and configuration refer to the request.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The DeviceClass.
        public var deviceClassName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Selectors that a device must meet beside the class's.
        public var selectors: [ResourceV1beta1.DeviceSelector] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// ExactCount (the default), or All for every fitting device that the node reaches.
        public var allocationMode: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The number of devices for ExactCount. The default is 1.
        public var count: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Access to devices whatever other claims hold them. Needs the feature DRAAdminAccess.
        public var adminAccess: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Up to 8 alternatives in the order of preference. The first that can be filled is used.
        public var firstAvailable: [ResourceV1beta1.DeviceSubRequest] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// The taints that the devices may have. At most 16.
        public var tolerations: [ResourceV1beta1.DeviceToleration] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// The capacity that is needed of each device.
        public var capacity: ResourceV1beta1.CapacityRequirements? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Attributes that are computed from each device, for the claim's constraints.
        public var derivedAttributes: [ResourceV1beta1.DeviceDerivedAttribute] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
    }

    /// A device that was allocated for a request.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceRequestAllocationResult
    public struct DeviceRequestAllocationResult: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 711) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            request: String = "",
            driver: String = "",
            pool: String = "",
            device: String = "",
            adminAccess: Bool? = nil,
            tolerations: [ResourceV1beta1.DeviceToleration] = [],
            bindingConditions: [String] = [],
            bindingFailureConditions: [String] = [],
            shareID: String? = nil,
            consumedCapacity: [String: Resource.Quantity] = [:],
            skipNodeOperations: [ResourceV1.DeviceRequestAllocationResultSkipNodeOperations] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.request = request
            self.driver = driver
            self.pool = pool
            self.device = device
            self.adminAccess = adminAccess
            self.tolerations = tolerations
            self.bindingConditions = bindingConditions
            self.bindingFailureConditions = bindingFailureConditions
            self.shareID = shareID
            self.consumedCapacity = consumedCapacity
            self.skipNodeOperations = skipNodeOperations
        }
        /// The name of the request.
        public var request: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the device's driver.
        public var driver: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name of the device's pool.
        public var pool: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The name of the device in its pool.
        public var device: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The device stays free for other claims. Needs the feature DRAAdminAccess.
        public var adminAccess: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The request's tolerations at the time of the allocation.
        public var tolerations: [ResourceV1beta1.DeviceToleration] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// The device's binding conditions at the time of the allocation.
        public var bindingConditions: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// The device's binding failure conditions at the time of the allocation.
        public var bindingFailureConditions: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// A UUID that tells this allocation from the others of a shared device.
        public var shareID: String? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The amounts that this allocation takes from a shared device, after rounding.
        public var consumedCapacity: [String: Resource.Quantity] {
            get { self.underlying[map: 10] }
            set { self.underlying[map: 10] = newValue }
        }
        /// The calls that the kubelet need not make to the driver for this device.
        public var skipNodeOperations: [ResourceV1.DeviceRequestAllocationResultSkipNodeOperations] {
            get { self.underlying[list: 11].map(ResourceV1.DeviceRequestAllocationResultSkipNodeOperations.init(rawValue:)) }
            set { self.underlying[list: 11] = newValue.map { $0.rawValue } }
        }
    }

    /// A condition on a device.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceSelector
    public struct DeviceSelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 712) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            cel: ResourceV1beta1.CELDeviceSelector? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.cel = cel
        }
        /// The condition in CEL.
        public var cel: ResourceV1beta1.CELDeviceSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// One alternative of a request.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceSubRequest
    public struct DeviceSubRequest: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 713) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            deviceClassName: String = "",
            selectors: [ResourceV1beta1.DeviceSelector] = [],
            allocationMode: ResourceV1.DeviceAllocationMode = .unset,
            count: Int64 = 0,
            tolerations: [ResourceV1beta1.DeviceToleration] = [],
            capacity: ResourceV1beta1.CapacityRequirements? = nil,
            derivedAttributes: [ResourceV1beta1.DeviceDerivedAttribute] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.deviceClassName = deviceClassName
            self.selectors = selectors
            self.allocationMode = allocationMode
            self.count = count
            self.tolerations = tolerations
            self.capacity = capacity
            self.derivedAttributes = derivedAttributes
        }
        /// A DNS label. Constraints and configuration refer to the alternative as `REQUEST/NAME`.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The DeviceClass.
        public var deviceClassName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Selectors that a device must meet beside the class's.
        public var selectors: [ResourceV1beta1.DeviceSelector] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// ExactCount (the default), or All for every fitting device that the node reaches.
        public var allocationMode: ResourceV1.DeviceAllocationMode {
            get { ResourceV1.DeviceAllocationMode(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// The number of devices for ExactCount. The default is 1.
        public var count: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The taints that the devices may have. At most 16.
        public var tolerations: [ResourceV1beta1.DeviceToleration] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// The capacity that is needed of each device.
        public var capacity: ResourceV1beta1.CapacityRequirements? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Attributes that are computed from each device, for the claim's constraints.
        public var derivedAttributes: [ResourceV1beta1.DeviceDerivedAttribute] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
    }

    /// A mark on a device that affects the claims that do not tolerate it.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceTaint
    public struct DeviceTaint: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 714) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            value: String = "",
            effect: ResourceV1.DeviceTaintEffect = .unset,
            timeAdded: MetaV1.Time? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.value = value
            self.effect = effect
            self.timeAdded = timeAdded
        }
        /// The key, in the form of a label's.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value, in the form of a label's.
        public var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// NoSchedule prevents new use, NoExecute also evicts the pods that use the device, and None only informs.
        public var effect: ResourceV1.DeviceTaintEffect {
            get { ResourceV1.DeviceTaintEffect(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The time from which `tolerationSeconds` is counted. The server fills it in.
        public var timeAdded: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Permission to use devices with a matching taint.
    ///
    /// k8s.io.api.resource.v1beta1.DeviceToleration
    public struct DeviceToleration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 715) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            `operator`: ResourceV1.DeviceTolerationOperator = .unset,
            value: String = "",
            effect: ResourceV1.DeviceTaintEffect = .unset,
            tolerationSeconds: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.`operator` = `operator`
            self.value = value
            self.effect = effect
            self.tolerationSeconds = tolerationSeconds
        }
        /// The taint's key. An empty key with the operator Exists matches all.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Equal, the default, compares the value. Exists matches any value.
        public var `operator`: ResourceV1.DeviceTolerationOperator {
            get { ResourceV1.DeviceTolerationOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The taint's value, for the operator Equal.
        public var value: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The taint's effect. All effects match when it is empty.
        public var effect: ResourceV1.DeviceTaintEffect {
            get { ResourceV1.DeviceTaintEffect(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// How long a NoExecute taint is tolerated. Forever when not set.
        public var tolerationSeconds: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The addresses of a network device.
    ///
    /// k8s.io.api.resource.v1beta1.NetworkDeviceData
    public struct NetworkDeviceData: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 716) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            interfaceName: String = "",
            ips: [String] = [],
            hardwareAddress: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.interfaceName = interfaceName
            self.ips = ips
            self.hardwareAddress = hardwareAddress
        }
        /// The name of the interface.
        public var interfaceName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// IP addresses with their prefix lengths.
        public var ips: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The MAC address or its like.
        public var hardwareAddress: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The amount of a node's resource that a device stands for.
    ///
    /// k8s.io.api.resource.v1beta1.NodeAllocatableMapping
    public struct NodeAllocatableMapping: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 717) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            capacityKey: String? = nil,
            capacityMultiplier: Resource.Quantity? = nil,
            deviceMultiplier: Resource.Quantity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.capacityKey = capacityKey
            self.capacityMultiplier = capacityMultiplier
            self.deviceMultiplier = deviceMultiplier
        }
        /// The capacity whose consumed amount is counted.
        public var capacityKey: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The factor for that amount.
        public var capacityMultiplier: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The amount for each device, where no capacity is counted.
        public var deviceMultiplier: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The amount of a node's resource that using a device costs.
    ///
    /// k8s.io.api.resource.v1beta1.NodeAllocatableOverhead
    public struct NodeAllocatableOverhead: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 718) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            perPod: Resource.Quantity? = nil,
            perContainer: Resource.Quantity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.perPod = perPod
            self.perContainer = perContainer
        }
        /// The amount for each pod.
        public var perPod: Resource.Quantity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The amount for each container.
        public var perContainer: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// How an allocated device counts against one resource of its node.
    ///
    /// k8s.io.api.resource.v1beta1.NodeAllocatableResource
    public struct NodeAllocatableResource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 719) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            mapping: ResourceV1beta1.NodeAllocatableMapping? = nil,
            overhead: ResourceV1beta1.NodeAllocatableOverhead? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.mapping = mapping
            self.overhead = overhead
        }
        /// The amount that the device stands for.
        public var mapping: ResourceV1beta1.NodeAllocatableMapping? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The amount that using the device costs.
        public var overhead: ResourceV1beta1.NodeAllocatableOverhead? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Parameters in a driver's own form.
    ///
    /// k8s.io.api.resource.v1beta1.OpaqueDeviceConfiguration
    public struct OpaqueDeviceConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 720) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            driver: String = "",
            parameters: APIRuntime.RawExtension = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.driver = driver
            self.parameters = parameters
        }
        /// The driver that they are for.
        public var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A JSON object of at most 10 KiB.
        public var parameters: APIRuntime.RawExtension {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A request for devices, which pods refer to.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaim
    public struct ResourceClaim: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 721) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: ResourceV1beta1.ResourceClaimSpec = .init(),
            status: ResourceV1beta1.ResourceClaimStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The request. It cannot be changed.
        public var spec: ResourceV1beta1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The allocation and its users.
        public var status: ResourceV1beta1.ResourceClaimStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A user of a claim, in the claim's namespace.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimConsumerReference
    public struct ResourceClaimConsumerReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 722) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiGroup: String = "",
            resource: String = "",
            name: String = "",
            uid: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiGroup = apiGroup
            self.resource = resource
            self.name = name
            self.uid = uid
        }
        /// Its API group; empty for the core group.
        public var apiGroup: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Its resource: pods.
        public var resource: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Its name.
        public var name: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Its UID.
        public var uid: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of ResourceClaim objects.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimList
    package struct ResourceClaimList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 723) }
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
    public struct ResourceClaimSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 724) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            devices: ResourceV1beta1.DeviceClaim = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.devices = devices
        }
        /// The devices.
        public var devices: ResourceV1beta1.DeviceClaim {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The allocation of a claim and its users.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimStatus
    public struct ResourceClaimStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 725) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            allocation: ResourceV1beta1.AllocationResult? = nil,
            reservedFor: [ResourceV1beta1.ResourceClaimConsumerReference] = [],
            devices: [ResourceV1beta1.AllocatedDeviceStatus] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.allocation = allocation
            self.reservedFor = reservedFor
            self.devices = devices
        }
        /// Set once devices have been allocated.
        public var allocation: ResourceV1beta1.AllocationResult? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The users, at most 256. A pod that is not among them does not start.
        public var reservedFor: [ResourceV1beta1.ResourceClaimConsumerReference] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The drivers' reports. Needs the feature DRAResourceClaimDeviceStatus.
        public var devices: [ResourceV1beta1.AllocatedDeviceStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// A template from which each pod gets a ResourceClaim of its own.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplate
    public struct ResourceClaimTemplate: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 726) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: ResourceV1beta1.ResourceClaimTemplateSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The claims to make. It cannot be changed.
        public var spec: ResourceV1beta1.ResourceClaimTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ResourceClaimTemplate objects.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceClaimTemplateList
    package struct ResourceClaimTemplateList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 727) }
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
    public struct ResourceClaimTemplateSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 728) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: ResourceV1beta1.ResourceClaimSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// Their labels and annotations.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Their request.
        public var spec: ResourceV1beta1.ResourceClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A set of devices of one driver, published in one or more slices.
    ///
    /// k8s.io.api.resource.v1beta1.ResourcePool
    public struct ResourcePool: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 729) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            generation: Int64 = 0,
            resourceSliceCount: Int64 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.generation = generation
            self.resourceSliceCount = resourceSliceCount
        }
        /// DNS names parted by slashes; often the name of a node. It cannot be changed.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Only the slices of the highest generation count.
        public var generation: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of slices in this generation.
        public var resourceSliceCount: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Devices of a pool, as their driver publishes them.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceSlice
    public struct ResourceSlice: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 730) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: ResourceV1beta1.ResourceSliceSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The devices and the nodes that reach them.
        public var spec: ResourceV1beta1.ResourceSliceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ResourceSlice objects.
    ///
    /// k8s.io.api.resource.v1beta1.ResourceSliceList
    package struct ResourceSliceList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 731) }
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
    public struct ResourceSliceSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 732) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            driver: String = "",
            pool: ResourceV1beta1.ResourcePool = .init(),
            nodeName: String = "",
            nodeSelector: CoreV1.NodeSelector? = nil,
            allNodes: Bool = false,
            devices: [ResourceV1beta1.Device] = [],
            perDeviceNodeSelection: Bool? = nil,
            sharedCounters: [ResourceV1beta1.CounterSet] = [],
            partitionTypeAttribute: String? = nil,
            skipNodeOperations: [ResourceV1.DeviceRequestAllocationResultSkipNodeOperations] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.driver = driver
            self.pool = pool
            self.nodeName = nodeName
            self.nodeSelector = nodeSelector
            self.allNodes = allNodes
            self.devices = devices
            self.perDeviceNodeSelection = perDeviceNodeSelection
            self.sharedCounters = sharedCounters
            self.partitionTypeAttribute = partitionTypeAttribute
            self.skipNodeOperations = skipNodeOperations
        }
        /// The name of the driver. It cannot be changed.
        public var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pool that the slice is part of.
        public var pool: ResourceV1beta1.ResourcePool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The node that has the devices. It cannot be changed.
        public var nodeName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The nodes that reach the devices, in exactly one term.
        public var nodeSelector: CoreV1.NodeSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Every node reaches the devices.
        public var allNodes: Bool {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// At most 128 devices.
        public var devices: [ResourceV1beta1.Device] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// True if each device says by itself which nodes reach it.
        public var perDeviceNodeSelection: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Counter sets for the devices of the pool. A slice has either these or devices.
        public var sharedCounters: [ResourceV1beta1.CounterSet] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// The attribute whose value tells the kinds of partitions apart.
        public var partitionTypeAttribute: String? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The calls that the kubelet need not make to the driver for these devices.
        public var skipNodeOperations: [ResourceV1.DeviceRequestAllocationResultSkipNodeOperations] {
            get { self.underlying[list: 10].map(ResourceV1.DeviceRequestAllocationResultSkipNodeOperations.init(rawValue:)) }
            set { self.underlying[list: 10] = newValue.map { $0.rawValue } }
        }
    }

}
