// Made by protoc-gen-martlet from kubelet/drahealth.proto. Do not edit.

/// The types of `v1alpha1`.
package enum DRAHealthAPI {}

extension DRAHealthAPI {
    /// v1alpha1.HealthStatus
    package struct HealthStatus: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let unknown = HealthStatus(rawValue: 0)
        package static let healthy = HealthStatus(rawValue: 1)
        package static let unhealthy = HealthStatus(rawValue: 2)
    }

    /// v1alpha1.DeviceIdentifier
    package struct DeviceIdentifier: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 545) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var poolName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var deviceName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// v1alpha1.DeviceHealth
    package struct DeviceHealth: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 546) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var device: DRAHealthAPI.DeviceIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var health: DRAHealthAPI.HealthStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How long the report holds; 30 seconds unless positive.
        package var healthCheckTimeoutSeconds: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasDevice: Bool { self.underlying.has(1) }
    }

    /// v1alpha1.NodeWatchResourcesRequest
    package struct NodeWatchResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 547) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// v1alpha1.NodeWatchResourcesResponse
    package struct NodeWatchResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 548) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var devices: [DRAHealthAPI.DeviceHealth] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The methods of v1alpha1.DRAResourceHealth.
    package enum DRAResourceHealthService {
        package static let nodeWatchResources = RPCMethod<DRAHealthAPI.NodeWatchResourcesRequest, DRAHealthAPI.NodeWatchResourcesResponse>(
            service: "v1alpha1.DRAResourceHealth", name: "NodeWatchResources",
            clientStreaming: false, serverStreaming: true)
    }

}
