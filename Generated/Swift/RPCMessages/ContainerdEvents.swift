// Made by protoc-gen-martlet from containerd/events.proto. Do not edit.

/// The types of `containerd.events`.
package enum ContainerdEvents {}

extension ContainerdEvents {
    /// containerd.events.ContainerCreate
    package struct ContainerCreate: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 58) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var runtime: ContainerdEvents.ContainerCreate.Runtime {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasRuntime: Bool { self.underlying.has(3) }

        /// containerd.events.ContainerCreate.Runtime
        package struct Runtime: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 59) }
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

    /// containerd.events.ContainerDelete
    package struct ContainerDelete: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 60) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.ContainerUpdate
    package struct ContainerUpdate: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 61) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        package var snapshotKey: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// containerd.events.ContentCreate
    package struct ContentCreate: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 62) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var digest: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var size: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// containerd.events.ContentDelete
    package struct ContentDelete: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 63) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var digest: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.NamespaceCreate
    package struct NamespaceCreate: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 64) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// containerd.events.NamespaceDelete
    package struct NamespaceDelete: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 65) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.NamespaceUpdate
    package struct NamespaceUpdate: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 66) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// containerd.events.SandboxCreate
    package struct SandboxCreate: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 67) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var sandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.SandboxExit
    package struct SandboxExit: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 68) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var sandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var exitStatus: UInt32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var exitedAt: Google.Timestamp {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasExitedAt: Bool { self.underlying.has(3) }
    }

    /// containerd.events.SandboxStart
    package struct SandboxStart: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 69) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var sandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.SnapshotCommit
    package struct SnapshotCommit: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 70) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var snapshotter: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// containerd.events.SnapshotPrepare
    package struct SnapshotPrepare: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 71) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var parent: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var snapshotter: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// containerd.events.SnapshotRemove
    package struct SnapshotRemove: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 72) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var snapshotter: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// containerd.events.TaskCheckpointed
    package struct TaskCheckpointed: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 73) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var checkpoint: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// containerd.events.TaskCreate
    package struct TaskCreate: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 74) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var bundle: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var rootfs: [ContainerdTypes.Mount] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var io: ContainerdEvents.TaskIO {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var checkpoint: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var pid: UInt32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var hasIo: Bool { self.underlying.has(4) }
    }

    /// containerd.events.TaskDelete
    package struct TaskDelete: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 75) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var pid: UInt32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var exitStatus: UInt32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var exitedAt: Google.Timestamp {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var id: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasExitedAt: Bool { self.underlying.has(4) }
    }

    /// containerd.events.TaskExecAdded
    package struct TaskExecAdded: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 76) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var execId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// containerd.events.TaskExecStarted
    package struct TaskExecStarted: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 77) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var execId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var pid: UInt32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// containerd.events.TaskExit
    package struct TaskExit: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 78) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var id: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var pid: UInt32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var exitStatus: UInt32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var exitedAt: Google.Timestamp {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasExitedAt: Bool { self.underlying.has(5) }
    }

    /// containerd.events.TaskIO
    package struct TaskIO: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 79) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var stdin: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var stdout: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var stderr: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var terminal: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// containerd.events.TaskOOM
    package struct TaskOOM: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 80) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.TaskPaused
    package struct TaskPaused: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 81) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.TaskResumed
    package struct TaskResumed: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 82) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// containerd.events.TaskStart
    package struct TaskStart: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 83) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var pid: UInt32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
