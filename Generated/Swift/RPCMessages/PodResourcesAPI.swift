// Made by protoc-gen-martlet from kubelet/podresources.proto. Do not edit.

/// The types of `v1`.
package enum PodResourcesAPI {}

extension PodResourcesAPI {
    /// v1.NUMANode
    package struct NUMANode: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 553) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// v1.TopologyInfo
    package struct TopologyInfo: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 554) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var nodes: [PodResourcesAPI.NUMANode] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Devices of a device plugin.
    ///
    /// v1.ContainerDevices
    package struct ContainerDevices: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 555) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var resourceName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var deviceIds: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var topology: PodResourcesAPI.TopologyInfo {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasTopology: Bool { self.underlying.has(3) }
    }

    /// v1.CDIDevice
    package struct CDIDevice: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 556) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A device of a DRA driver.
    ///
    /// v1.ClaimResource
    package struct ClaimResource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 557) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cdiDevices: [PodResourcesAPI.CDIDevice] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var driverName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var poolName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var deviceName: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var shareId: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// v1.DynamicResource
    package struct DynamicResource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 558) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var claimName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var claimNamespace: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var claimResources: [PodResourcesAPI.ClaimResource] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// v1.ContainerResources
    package struct ContainerResources: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 559) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var devices: [PodResourcesAPI.ContainerDevices] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Only exclusive CPUs.
        package var cpuIds: [Int64] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var dynamicResources: [PodResourcesAPI.DynamicResource] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// v1.PodResources
    package struct PodResources: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 560) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var containers: [PodResourcesAPI.ContainerResources] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// v1.ListPodResourcesRequest
    package struct ListPodResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 561) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// v1.ListPodResourcesResponse
    package struct ListPodResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 562) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podResources: [PodResourcesAPI.PodResources] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1.GetPodResourcesRequest
    package struct GetPodResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 563) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var podNamespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// v1.GetPodResourcesResponse
    package struct GetPodResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 564) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podResources: PodResourcesAPI.PodResources {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasPodResources: Bool { self.underlying.has(1) }
    }

    /// v1.AllocatableResourcesRequest
    package struct AllocatableResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 565) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// What can be given to containers, be it free or in use.
    ///
    /// v1.AllocatableResourcesResponse
    package struct AllocatableResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 566) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devices: [PodResourcesAPI.ContainerDevices] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var cpuIds: [Int64] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The methods of v1.PodResourcesLister.
    package enum PodResourcesListerService {
        package static let list = RPCMethod<PodResourcesAPI.ListPodResourcesRequest, PodResourcesAPI.ListPodResourcesResponse>(
            service: "v1.PodResourcesLister", name: "List",
            clientStreaming: false, serverStreaming: false)
        package static let get = RPCMethod<PodResourcesAPI.GetPodResourcesRequest, PodResourcesAPI.GetPodResourcesResponse>(
            service: "v1.PodResourcesLister", name: "Get",
            clientStreaming: false, serverStreaming: false)
        package static let getAllocatableResources = RPCMethod<PodResourcesAPI.AllocatableResourcesRequest, PodResourcesAPI.AllocatableResourcesResponse>(
            service: "v1.PodResourcesLister", name: "GetAllocatableResources",
            clientStreaming: false, serverStreaming: false)
    }

}
