// Made by protoc-gen-martlet from kubelet/pods.proto. Do not edit.

/// The types of `v1alpha1`.
package enum PodsAPI {}

extension PodsAPI {
    /// v1alpha1.EventType
    package struct EventType: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let unspecified = EventType(rawValue: 0)
        package static let added = EventType(rawValue: 1)
        package static let modified = EventType(rawValue: 2)
        package static let deleted = EventType(rawValue: 3)
        /// Follows the pods that were there when the watch began, and has no pod itself.
        package static let initialSyncComplete = EventType(rawValue: 4)
    }

    /// v1alpha1.ListPodsRequest
    package struct ListPodsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 567) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// v1alpha1.ListPodsResponse
    package struct ListPodsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 568) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var pods: [[UInt8]] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// v1alpha1.GetPodRequest
    package struct GetPodRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 569) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podUid: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// v1alpha1.GetPodResponse
    package struct GetPodResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 570) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var pod: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// v1alpha1.WatchPodsRequest
    package struct WatchPodsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 571) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// v1alpha1.WatchPodsEvent
    package struct WatchPodsEvent: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 572) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var type: PodsAPI.EventType {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A deleted pod has only its namespace, name and UID.
        package var pod: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The methods of v1alpha1.Pods.
    package enum PodsService {
        package static let listPods = RPCMethod<PodsAPI.ListPodsRequest, PodsAPI.ListPodsResponse>(
            service: "v1alpha1.Pods", name: "ListPods",
            clientStreaming: false, serverStreaming: false)
        package static let getPod = RPCMethod<PodsAPI.GetPodRequest, PodsAPI.GetPodResponse>(
            service: "v1alpha1.Pods", name: "GetPod",
            clientStreaming: false, serverStreaming: false)
        package static let watchPods = RPCMethod<PodsAPI.WatchPodsRequest, PodsAPI.WatchPodsEvent>(
            service: "v1alpha1.Pods", name: "WatchPods",
            clientStreaming: false, serverStreaming: true)
    }

}
