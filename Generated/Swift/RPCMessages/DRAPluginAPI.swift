// Made by protoc-gen-martlet from kubelet/dra.proto. Do not edit.

/// The types of `k8s.io.kubelet.pkg.apis.dra.v1`.
package enum DRAPluginAPI {}

extension DRAPluginAPI {
    /// A ResourceClaim; the driver reads its allocation from the API server.
    ///
    /// k8s.io.kubelet.pkg.apis.dra.v1.Claim
    package struct Claim: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 537) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var uid: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.kubelet.pkg.apis.dra.v1.Device
    package struct Device: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 538) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The requests of the claim that the device serves; empty for all.
        package var requestNames: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var poolName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var deviceName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Names for the container runtime: `vendor.com/class=name`.
        package var cdiDeviceIds: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Tells apart the allocations of a device that several claims share.
        package var shareId: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourcesRequest
    package struct NodePrepareResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 539) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var claims: [DRAPluginAPI.Claim] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourceResponse
    package struct NodePrepareResourceResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 540) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devices: [DRAPluginAPI.Device] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var error: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourcesResponse
    package struct NodePrepareResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 541) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// By the UID of the claim.
        package var claims: [String: DRAPluginAPI.NodePrepareResourceResponse] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
    }

    /// k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourcesRequest
    package struct NodeUnprepareResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 542) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var claims: [DRAPluginAPI.Claim] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourceResponse
    package struct NodeUnprepareResourceResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 543) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var error: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourcesResponse
    package struct NodeUnprepareResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 544) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// By the UID of the claim.
        package var claims: [String: DRAPluginAPI.NodeUnprepareResourceResponse] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
    }

    /// Both calls are idempotent.
    ///
    /// The methods of k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin.
    package enum DRAPluginService {
        package static let nodePrepareResources = RPCMethod<DRAPluginAPI.NodePrepareResourcesRequest, DRAPluginAPI.NodePrepareResourcesResponse>(
            service: "k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin", name: "NodePrepareResources",
            clientStreaming: false, serverStreaming: false)
        package static let nodeUnprepareResources = RPCMethod<DRAPluginAPI.NodeUnprepareResourcesRequest, DRAPluginAPI.NodeUnprepareResourcesResponse>(
            service: "k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin", name: "NodeUnprepareResources",
            clientStreaming: false, serverStreaming: false)
    }

}
