// Made by protoc-gen-martlet from containerd/events_service.proto. Do not edit.

/// The types of `containerd.services.events.v1`.
package enum ContainerdEventsService {}

extension ContainerdEventsService {
    /// containerd.services.events.v1.ForwardRequest
    package struct ForwardRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 84) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var envelope: ContainerdTypes.Envelope {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasEnvelope: Bool { self.underlying.has(1) }
    }

    /// containerd.services.events.v1.PublishRequest
    package struct PublishRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 85) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var topic: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var event: Google.AnyValue {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasEvent: Bool { self.underlying.has(2) }
    }

    /// containerd.services.events.v1.SubscribeRequest
    package struct SubscribeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 86) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filters: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The methods of containerd.services.events.v1.Events.
    package enum EventsService {
        package static let forward = RPCMethod<ContainerdEventsService.ForwardRequest, Google.Empty>(
            service: "containerd.services.events.v1.Events", name: "Forward",
            clientStreaming: false, serverStreaming: false)
        package static let publish = RPCMethod<ContainerdEventsService.PublishRequest, Google.Empty>(
            service: "containerd.services.events.v1.Events", name: "Publish",
            clientStreaming: false, serverStreaming: false)
        package static let subscribe = RPCMethod<ContainerdEventsService.SubscribeRequest, ContainerdTypes.Envelope>(
            service: "containerd.services.events.v1.Events", name: "Subscribe",
            clientStreaming: false, serverStreaming: true)
    }

}
