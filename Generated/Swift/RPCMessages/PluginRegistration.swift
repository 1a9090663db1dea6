// Made by protoc-gen-martlet from kubelet/pluginregistration.proto. Do not edit.

/// The types of `pluginregistration`.
package enum PluginRegistration {}

extension PluginRegistration {
    /// pluginregistration.InfoRequest
    package struct InfoRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 549) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// pluginregistration.PluginInfo
    package struct PluginInfo: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 550) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// CSIPlugin or DevicePlugin.
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The socket to talk to; empty: the one that was asked.
        package var endpoint: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var supportedVersions: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// pluginregistration.RegistrationStatus
    package struct RegistrationStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 551) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var pluginRegistered: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var error: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// pluginregistration.RegistrationStatusResponse
    package struct RegistrationStatusResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 552) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// The methods of pluginregistration.Registration.
    package enum RegistrationService {
        package static let getInfo = RPCMethod<PluginRegistration.InfoRequest, PluginRegistration.PluginInfo>(
            service: "pluginregistration.Registration", name: "GetInfo",
            clientStreaming: false, serverStreaming: false)
        package static let notifyRegistrationStatus = RPCMethod<PluginRegistration.RegistrationStatus, PluginRegistration.RegistrationStatusResponse>(
            service: "pluginregistration.Registration", name: "NotifyRegistrationStatus",
            clientStreaming: false, serverStreaming: false)
    }

}
