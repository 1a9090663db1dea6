// Made by protoc-gen-martlet from kubelet/deviceplugin.proto. Do not edit.

/// The types of `v1beta1`.
package enum DevicePluginAPI {}

extension DevicePluginAPI {
    /// v1beta1.Empty
    package struct Empty: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 517) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// v1beta1.DevicePluginOptions
    package struct DevicePluginOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 518) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// PreStartContainer is to be called before each start of a container.
        package var preStartRequired: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var getPreferredAllocationAvailable: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// v1beta1.RegisterRequest
    package struct RegisterRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 519) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var version: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the plugin's socket, beside the kubelet's.
        package var endpoint: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var resourceName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var options: DevicePluginAPI.DevicePluginOptions {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasOptions: Bool { self.underlying.has(4) }
    }

    /// v1beta1.NUMANode
    package struct NUMANode: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 520) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// v1beta1.TopologyInfo
    package struct TopologyInfo: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 521) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var nodes: [DevicePluginAPI.NUMANode] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.Device
    package struct Device: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 522) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Healthy or Unhealthy.
        package var health: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var topology: DevicePluginAPI.TopologyInfo {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasTopology: Bool { self.underlying.has(3) }
    }

    /// v1beta1.ListAndWatchResponse
    package struct ListAndWatchResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 523) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devices: [DevicePluginAPI.Device] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.ContainerPreferredAllocationRequest
    package struct ContainerPreferredAllocationRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 524) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var availableDeviceIDs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var mustIncludeDeviceIDs: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var allocationSize: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// v1beta1.PreferredAllocationRequest
    package struct PreferredAllocationRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 525) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerRequests: [DevicePluginAPI.ContainerPreferredAllocationRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.ContainerPreferredAllocationResponse
    package struct ContainerPreferredAllocationResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 526) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var deviceIDs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.PreferredAllocationResponse
    package struct PreferredAllocationResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 527) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerResponses: [DevicePluginAPI.ContainerPreferredAllocationResponse] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.ContainerAllocateRequest
    package struct ContainerAllocateRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 528) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devicesIds: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.AllocateRequest
    package struct AllocateRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 529) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerRequests: [DevicePluginAPI.ContainerAllocateRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.Mount
    package struct Mount: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 530) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerPath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hostPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// v1beta1.DeviceSpec
    package struct DeviceSpec: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 531) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerPath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hostPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Some of r, w and m.
        package var permissions: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// v1beta1.CDIDevice
    package struct CDIDevice: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 532) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// v1beta1.ContainerAllocateResponse
    package struct ContainerAllocateResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 533) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var envs: [String: String] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        package var mounts: [DevicePluginAPI.Mount] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var devices: [DevicePluginAPI.DeviceSpec] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var cdiDevices: [DevicePluginAPI.CDIDevice] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// v1beta1.AllocateResponse
    package struct AllocateResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 534) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerResponses: [DevicePluginAPI.ContainerAllocateResponse] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.PreStartContainerRequest
    package struct PreStartContainerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 535) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devicesIds: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1beta1.PreStartContainerResponse
    package struct PreStartContainerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 536) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// The methods of v1beta1.DevicePlugin.
    package enum DevicePluginService {
        package static let getDevicePluginOptions = RPCMethod<DevicePluginAPI.Empty, DevicePluginAPI.DevicePluginOptions>(
            service: "v1beta1.DevicePlugin", name: "GetDevicePluginOptions",
            clientStreaming: false, serverStreaming: false)
        package static let listAndWatch = RPCMethod<DevicePluginAPI.Empty, DevicePluginAPI.ListAndWatchResponse>(
            service: "v1beta1.DevicePlugin", name: "ListAndWatch",
            clientStreaming: false, serverStreaming: true)
        package static let getPreferredAllocation = RPCMethod<DevicePluginAPI.PreferredAllocationRequest, DevicePluginAPI.PreferredAllocationResponse>(
            service: "v1beta1.DevicePlugin", name: "GetPreferredAllocation",
            clientStreaming: false, serverStreaming: false)
        package static let allocate = RPCMethod<DevicePluginAPI.AllocateRequest, DevicePluginAPI.AllocateResponse>(
            service: "v1beta1.DevicePlugin", name: "Allocate",
            clientStreaming: false, serverStreaming: false)
        package static let preStartContainer = RPCMethod<DevicePluginAPI.PreStartContainerRequest, DevicePluginAPI.PreStartContainerResponse>(
            service: "v1beta1.DevicePlugin", name: "PreStartContainer",
            clientStreaming: false, serverStreaming: false)
    }

}
