// Made by protoc-gen-martlet from containerd/types.proto. Do not edit.

/// The types of `containerd.types`.
package enum ContainerdTypes {}

extension ContainerdTypes {
    /// containerd.types.ActivationInfo
    package struct ActivationInfo: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 46) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var active: [ContainerdTypes.ActiveMount] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var system: [ContainerdTypes.Mount] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
    }

    /// containerd.types.ActiveMount
    package struct ActiveMount: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 47) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var mount: ContainerdTypes.Mount {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var mountedAt: Google.Timestamp {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var mountPoint: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var data: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var hasMount: Bool { self.underlying.has(1) }
        package var hasMountedAt: Bool { self.underlying.has(2) }
    }

    /// containerd.types.Descriptor
    package struct Descriptor: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 48) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var mediaType: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var digest: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var size: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
    }

    /// containerd.types.Envelope
    package struct Envelope: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 49) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Google.Timestamp {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var topic: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var event: Google.AnyValue {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasTimestamp: Bool { self.underlying.has(1) }
        package var hasEvent: Bool { self.underlying.has(4) }
    }

    /// containerd.types.Metric
    package struct Metric: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 50) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Google.Timestamp {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var id: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var data: Google.AnyValue {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasTimestamp: Bool { self.underlying.has(1) }
        package var hasData: Bool { self.underlying.has(3) }
    }

    /// containerd.types.Mount
    package struct Mount: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 51) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var source: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var target: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var options: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// containerd.types.Platform
    package struct Platform: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 52) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var os: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var architecture: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var variant: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var osVersion: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var osFeatures: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// containerd.types.RuntimeInfo
    package struct RuntimeInfo: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 53) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var version: ContainerdTypes.RuntimeVersion {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var options: Google.AnyValue {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var features: Google.AnyValue {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        package var hasVersion: Bool { self.underlying.has(2) }
        package var hasOptions: Bool { self.underlying.has(3) }
        package var hasFeatures: Bool { self.underlying.has(4) }
    }

    /// containerd.types.RuntimeRequest
    package struct RuntimeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 54) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var runtimePath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var options: Google.AnyValue {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasOptions: Bool { self.underlying.has(2) }
    }

    /// containerd.types.RuntimeVersion
    package struct RuntimeVersion: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 55) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var version: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var revision: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// containerd.types.Sandbox
    package struct Sandbox: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 56) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var sandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var runtime: ContainerdTypes.Sandbox.Runtime {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var spec: Google.AnyValue {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var createdAt: Google.Timestamp {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var updatedAt: Google.Timestamp {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var extensions: [String: Google.AnyValue] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        package var sandboxer: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        package var hasRuntime: Bool { self.underlying.has(2) }
        package var hasSpec: Bool { self.underlying.has(3) }
        package var hasCreatedAt: Bool { self.underlying.has(5) }
        package var hasUpdatedAt: Bool { self.underlying.has(6) }

        /// containerd.types.Sandbox.Runtime
        package struct Runtime: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 57) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var name: String {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }
            package var options: Google.AnyValue {
                get { self.underlying[2] }
                set { self.underlying[2] = newValue }
            }
            package var hasOptions: Bool { self.underlying.has(2) }
        }
    }

}
