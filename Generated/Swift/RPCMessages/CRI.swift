// Made by protoc-gen-martlet from cri/runtime/v1.proto. Do not edit.

/// The types of `runtime.v1`.
package enum CRI {}

extension CRI {
    /// runtime.v1.CgroupDriver
    package struct CgroupDriver: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let systemd = CgroupDriver(rawValue: 0)
        package static let cgroupfs = CgroupDriver(rawValue: 1)
    }

    /// runtime.v1.ContainerEventType
    package struct ContainerEventType: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let containerCreatedEvent = ContainerEventType(rawValue: 0)
        package static let containerStartedEvent = ContainerEventType(rawValue: 1)
        package static let containerStoppedEvent = ContainerEventType(rawValue: 2)
        package static let containerDeletedEvent = ContainerEventType(rawValue: 3)
    }

    /// runtime.v1.ContainerState
    package struct ContainerState: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let containerCreated = ContainerState(rawValue: 0)
        package static let containerRunning = ContainerState(rawValue: 1)
        package static let containerExited = ContainerState(rawValue: 2)
        package static let containerUnknown = ContainerState(rawValue: 3)
    }

    /// runtime.v1.MetricType
    package struct MetricType: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let counter = MetricType(rawValue: 0)
        package static let gauge = MetricType(rawValue: 1)
    }

    /// runtime.v1.MountPropagation
    package struct MountPropagation: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let propagationPrivate = MountPropagation(rawValue: 0)
        package static let propagationHostToContainer = MountPropagation(rawValue: 1)
        package static let propagationBidirectional = MountPropagation(rawValue: 2)
    }

    /// runtime.v1.NamespaceMode
    package struct NamespaceMode: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let pod = NamespaceMode(rawValue: 0)
        package static let container = NamespaceMode(rawValue: 1)
        package static let node = NamespaceMode(rawValue: 2)
        package static let target = NamespaceMode(rawValue: 3)
    }

    /// runtime.v1.PodSandboxState
    package struct PodSandboxState: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let sandboxReady = PodSandboxState(rawValue: 0)
        package static let sandboxNotready = PodSandboxState(rawValue: 1)
    }

    /// runtime.v1.Protocol
    package struct ProtocolValue: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let tcp = ProtocolValue(rawValue: 0)
        package static let udp = ProtocolValue(rawValue: 1)
        package static let sctp = ProtocolValue(rawValue: 2)
    }

    /// runtime.v1.Signal
    package struct Signal: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let runtimeDefault = Signal(rawValue: 0)
        package static let sigabrt = Signal(rawValue: 1)
        package static let sigalrm = Signal(rawValue: 2)
        package static let sigbus = Signal(rawValue: 3)
        package static let sigchld = Signal(rawValue: 4)
        package static let sigcld = Signal(rawValue: 5)
        package static let sigcont = Signal(rawValue: 6)
        package static let sigfpe = Signal(rawValue: 7)
        package static let sighup = Signal(rawValue: 8)
        package static let sigill = Signal(rawValue: 9)
        package static let sigint = Signal(rawValue: 10)
        package static let sigio = Signal(rawValue: 11)
        package static let sigiot = Signal(rawValue: 12)
        package static let sigkill = Signal(rawValue: 13)
        package static let sigpipe = Signal(rawValue: 14)
        package static let sigpoll = Signal(rawValue: 15)
        package static let sigprof = Signal(rawValue: 16)
        package static let sigpwr = Signal(rawValue: 17)
        package static let sigquit = Signal(rawValue: 18)
        package static let sigsegv = Signal(rawValue: 19)
        package static let sigstkflt = Signal(rawValue: 20)
        package static let sigstop = Signal(rawValue: 21)
        package static let sigsys = Signal(rawValue: 22)
        package static let sigterm = Signal(rawValue: 23)
        package static let sigtrap = Signal(rawValue: 24)
        package static let sigtstp = Signal(rawValue: 25)
        package static let sigttin = Signal(rawValue: 26)
        package static let sigttou = Signal(rawValue: 27)
        package static let sigurg = Signal(rawValue: 28)
        package static let sigusr1 = Signal(rawValue: 29)
        package static let sigusr2 = Signal(rawValue: 30)
        package static let sigvtalrm = Signal(rawValue: 31)
        package static let sigwinch = Signal(rawValue: 32)
        package static let sigxcpu = Signal(rawValue: 33)
        package static let sigxfsz = Signal(rawValue: 34)
        package static let sigrtmin = Signal(rawValue: 35)
        package static let sigrtminplus1 = Signal(rawValue: 36)
        package static let sigrtminplus2 = Signal(rawValue: 37)
        package static let sigrtminplus3 = Signal(rawValue: 38)
        package static let sigrtminplus4 = Signal(rawValue: 39)
        package static let sigrtminplus5 = Signal(rawValue: 40)
        package static let sigrtminplus6 = Signal(rawValue: 41)
        package static let sigrtminplus7 = Signal(rawValue: 42)
        package static let sigrtminplus8 = Signal(rawValue: 43)
        package static let sigrtminplus9 = Signal(rawValue: 44)
        package static let sigrtminplus10 = Signal(rawValue: 45)
        package static let sigrtminplus11 = Signal(rawValue: 46)
        package static let sigrtminplus12 = Signal(rawValue: 47)
        package static let sigrtminplus13 = Signal(rawValue: 48)
        package static let sigrtminplus14 = Signal(rawValue: 49)
        package static let sigrtminplus15 = Signal(rawValue: 50)
        package static let sigrtmaxminus14 = Signal(rawValue: 51)
        package static let sigrtmaxminus13 = Signal(rawValue: 52)
        package static let sigrtmaxminus12 = Signal(rawValue: 53)
        package static let sigrtmaxminus11 = Signal(rawValue: 54)
        package static let sigrtmaxminus10 = Signal(rawValue: 55)
        package static let sigrtmaxminus9 = Signal(rawValue: 56)
        package static let sigrtmaxminus8 = Signal(rawValue: 57)
        package static let sigrtmaxminus7 = Signal(rawValue: 58)
        package static let sigrtmaxminus6 = Signal(rawValue: 59)
        package static let sigrtmaxminus5 = Signal(rawValue: 60)
        package static let sigrtmaxminus4 = Signal(rawValue: 61)
        package static let sigrtmaxminus3 = Signal(rawValue: 62)
        package static let sigrtmaxminus2 = Signal(rawValue: 63)
        package static let sigrtmaxminus1 = Signal(rawValue: 64)
        package static let sigrtmax = Signal(rawValue: 65)
    }

    /// runtime.v1.SupplementalGroupsPolicy
    package struct SupplementalGroupsPolicy: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        package static let merge = SupplementalGroupsPolicy(rawValue: 0)
        package static let strict = SupplementalGroupsPolicy(rawValue: 1)
    }

    /// runtime.v1.AttachRequest
    package struct AttachRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 166) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var stdin: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var tty: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var stdout: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var stderr: Bool {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// runtime.v1.AttachResponse
    package struct AttachResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 167) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var url: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.AuthConfig
    package struct AuthConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 168) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var username: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var password: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var auth: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var serverAddress: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var identityToken: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var registryToken: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// runtime.v1.CDIDevice
    package struct CDIDevice: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 169) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.Capability
    package struct Capability: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 170) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var addCapabilities: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var dropCapabilities: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var addAmbientCapabilities: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// runtime.v1.CheckpointContainerRequest
    package struct CheckpointContainerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 171) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var location: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var timeout: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// runtime.v1.CheckpointContainerResponse
    package struct CheckpointContainerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 172) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.Container
    package struct Container: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 173) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var podSandboxId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var metadata: CRI.ContainerMetadata {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var image: CRI.ImageSpec {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var imageRef: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var state: CRI.ContainerState {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var createdAt: Int64 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 8] }
            set { self.underlying[map: 8] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 9] }
            set { self.underlying[map: 9] = newValue }
        }
        package var imageId: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(3) }
        package var hasImage: Bool { self.underlying.has(4) }
    }

    /// runtime.v1.ContainerAttributes
    package struct ContainerAttributes: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 174) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metadata: CRI.ContainerMetadata {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.ContainerConfig
    package struct ContainerConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 175) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: CRI.ContainerMetadata {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var image: CRI.ImageSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var command: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var args: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        package var workingDir: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var envs: [CRI.KeyValue] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        package var mounts: [CRI.Mount] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        package var devices: [CRI.Device] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 9] }
            set { self.underlying[map: 9] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 10] }
            set { self.underlying[map: 10] = newValue }
        }
        package var logPath: String {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        package var stdin: Bool {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        package var stdinOnce: Bool {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        package var tty: Bool {
            get { self.underlying[14] }
            set { self.underlying[14] = newValue }
        }
        package var linux: CRI.LinuxContainerConfig {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
        package var windows: CRI.WindowsContainerConfig {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        package var cdiDevices: [CRI.CDIDevice] {
            get { self.underlying[list: 17] }
            set { self.underlying[list: 17] = newValue }
        }
        package var stopSignal: CRI.Signal {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(1) }
        package var hasImage: Bool { self.underlying.has(2) }
        package var hasLinux: Bool { self.underlying.has(15) }
        package var hasWindows: Bool { self.underlying.has(16) }
    }

    /// runtime.v1.ContainerEventResponse
    package struct ContainerEventResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 176) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var containerEventType: CRI.ContainerEventType {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var createdAt: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var podSandboxStatus: CRI.PodSandboxStatus {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var containersStatuses: [CRI.ContainerStatus] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var hasPodSandboxStatus: Bool { self.underlying.has(4) }
    }

    /// runtime.v1.ContainerFilter
    package struct ContainerFilter: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 177) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var state: CRI.ContainerStateValue {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var podSandboxId: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var labelSelector: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var hasState: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.ContainerMetadata
    package struct ContainerMetadata: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 178) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var attempt: UInt32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.ContainerMetrics
    package struct ContainerMetrics: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 179) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metrics: [CRI.Metric] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// runtime.v1.ContainerResources
    package struct ContainerResources: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 180) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var linux: CRI.LinuxContainerResources {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var windows: CRI.WindowsContainerResources {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasLinux: Bool { self.underlying.has(1) }
        package var hasWindows: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.ContainerStateValue
    package struct ContainerStateValue: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 181) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var state: CRI.ContainerState {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.ContainerStats
    package struct ContainerStats: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 182) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var attributes: CRI.ContainerAttributes {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var cpu: CRI.CpuUsage {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var memory: CRI.MemoryUsage {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var writableLayer: CRI.FilesystemUsage {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var swap: CRI.SwapUsage {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var io: CRI.IoUsage {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var hasAttributes: Bool { self.underlying.has(1) }
        package var hasCpu: Bool { self.underlying.has(2) }
        package var hasMemory: Bool { self.underlying.has(3) }
        package var hasWritableLayer: Bool { self.underlying.has(4) }
        package var hasSwap: Bool { self.underlying.has(5) }
        package var hasIo: Bool { self.underlying.has(6) }
    }

    /// runtime.v1.ContainerStatsFilter
    package struct ContainerStatsFilter: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 183) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var podSandboxId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var labelSelector: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
    }

    /// runtime.v1.ContainerStatsRequest
    package struct ContainerStatsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 184) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.ContainerStatsResponse
    package struct ContainerStatsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 185) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var stats: CRI.ContainerStats {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasStats: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ContainerStatus
    package struct ContainerStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 186) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metadata: CRI.ContainerMetadata {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var state: CRI.ContainerState {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var createdAt: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var startedAt: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var finishedAt: Int64 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var exitCode: Int32 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var image: CRI.ImageSpec {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        package var imageRef: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var reason: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        package var message: String {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 12] }
            set { self.underlying[map: 12] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 13] }
            set { self.underlying[map: 13] = newValue }
        }
        package var mounts: [CRI.Mount] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
        package var logPath: String {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
        package var resources: CRI.ContainerResources {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        package var imageId: String {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        package var user: CRI.ContainerUser {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        package var stopSignal: CRI.Signal {
            get { self.underlying[19] }
            set { self.underlying[19] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(2) }
        package var hasImage: Bool { self.underlying.has(8) }
        package var hasResources: Bool { self.underlying.has(16) }
        package var hasUser: Bool { self.underlying.has(18) }
    }

    /// runtime.v1.ContainerStatusRequest
    package struct ContainerStatusRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 187) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var verbose: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.ContainerStatusResponse
    package struct ContainerStatusResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 188) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var status: CRI.ContainerStatus {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var info: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        package var hasStatus: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ContainerUser
    package struct ContainerUser: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 189) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var linux: CRI.LinuxContainerUser {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasLinux: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.CpuUsage
    package struct CpuUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 190) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var usageCoreNanoSeconds: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var usageNanoCores: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var psi: CRI.PsiStats {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasUsageCoreNanoSeconds: Bool { self.underlying.has(2) }
        package var hasUsageNanoCores: Bool { self.underlying.has(3) }
        package var hasPsi: Bool { self.underlying.has(4) }
    }

    /// runtime.v1.CreateContainerRequest
    package struct CreateContainerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 191) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var config: CRI.ContainerConfig {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var sandboxConfig: CRI.PodSandboxConfig {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasConfig: Bool { self.underlying.has(2) }
        package var hasSandboxConfig: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.CreateContainerResponse
    package struct CreateContainerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 192) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.DNSConfig
    package struct DNSConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 193) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var servers: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var searches: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var options: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// runtime.v1.Device
    package struct Device: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 194) }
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
        package var permissions: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// runtime.v1.ExecRequest
    package struct ExecRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 195) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var cmd: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var tty: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var stdin: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var stdout: Bool {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var stderr: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// runtime.v1.ExecResponse
    package struct ExecResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 196) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var url: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.ExecSyncRequest
    package struct ExecSyncRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 197) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var cmd: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var timeout: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// runtime.v1.ExecSyncResponse
    package struct ExecSyncResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 198) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var stdout: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var stderr: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var exitCode: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// runtime.v1.FilesystemIdentifier
    package struct FilesystemIdentifier: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 199) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var mountpoint: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.FilesystemUsage
    package struct FilesystemUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 200) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var fsId: CRI.FilesystemIdentifier {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var usedBytes: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var inodesUsed: CRI.UInt64Value {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasFsId: Bool { self.underlying.has(2) }
        package var hasUsedBytes: Bool { self.underlying.has(3) }
        package var hasInodesUsed: Bool { self.underlying.has(4) }
    }

    /// runtime.v1.GetEventsRequest
    package struct GetEventsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 201) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.HugepageLimit
    package struct HugepageLimit: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 202) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var pageSize: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var limit: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.IDMapping
    package struct IDMapping: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 203) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var hostId: UInt32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var containerId: UInt32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var length: UInt32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// runtime.v1.Image
    package struct Image: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 204) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var repoTags: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var repoDigests: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var size: UInt64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var uid: CRI.Int64Value {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var username: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var spec: CRI.ImageSpec {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var pinned: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        package var hasUid: Bool { self.underlying.has(5) }
        package var hasSpec: Bool { self.underlying.has(7) }
    }

    /// runtime.v1.ImageFilter
    package struct ImageFilter: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 205) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var image: CRI.ImageSpec {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasImage: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ImageFsInfoRequest
    package struct ImageFsInfoRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 206) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.ImageFsInfoResponse
    package struct ImageFsInfoResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 207) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var imageFilesystems: [CRI.FilesystemUsage] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var containerFilesystems: [CRI.FilesystemUsage] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// runtime.v1.ImageSpec
    package struct ImageSpec: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 208) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var image: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        package var userSpecifiedImage: String {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        package var runtimeHandler: String {
            get { self.underlying[19] }
            set { self.underlying[19] = newValue }
        }
        package var imageRef: String {
            get { self.underlying[20] }
            set { self.underlying[20] = newValue }
        }
    }

    /// runtime.v1.ImageStatusRequest
    package struct ImageStatusRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 209) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var image: CRI.ImageSpec {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var verbose: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasImage: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ImageStatusResponse
    package struct ImageStatusResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 210) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var image: CRI.Image {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var info: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        package var hasImage: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.Int64Value
    package struct Int64Value: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 211) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var value: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.IoUsage
    package struct IoUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 212) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var psi: CRI.PsiStats {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasPsi: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.KeyValue
    package struct KeyValue: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 213) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var value: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.LinuxContainerConfig
    package struct LinuxContainerConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 214) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var resources: CRI.LinuxContainerResources {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var securityContext: CRI.LinuxContainerSecurityContext {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasResources: Bool { self.underlying.has(1) }
        package var hasSecurityContext: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.LinuxContainerResources
    package struct LinuxContainerResources: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 215) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cpuPeriod: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var cpuQuota: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var cpuShares: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var memoryLimitInBytes: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var oomScoreAdj: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var cpusetCpus: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var cpusetMems: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var hugepageLimits: [CRI.HugepageLimit] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        package var unified: [String: String] {
            get { self.underlying[map: 9] }
            set { self.underlying[map: 9] = newValue }
        }
        package var memorySwapLimitInBytes: Int64 {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// runtime.v1.LinuxContainerSecurityContext
    package struct LinuxContainerSecurityContext: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 216) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var capabilities: CRI.Capability {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var privileged: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var namespaceOptions: CRI.NamespaceOption {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var selinuxOptions: CRI.SELinuxOption {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var runAsUser: CRI.Int64Value {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var runAsUsername: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var readonlyRootfs: Bool {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var supplementalGroups: [Int64] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        package var apparmorProfile: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var seccompProfilePath: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        package var noNewPrivs: Bool {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        package var runAsGroup: CRI.Int64Value {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        package var maskedPaths: [String] {
            get { self.underlying[list: 13] }
            set { self.underlying[list: 13] = newValue }
        }
        package var readonlyPaths: [String] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
        package var seccomp: CRI.SecurityProfile {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
        package var apparmor: CRI.SecurityProfile {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        package var supplementalGroupsPolicy: CRI.SupplementalGroupsPolicy {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        package var hasCapabilities: Bool { self.underlying.has(1) }
        package var hasNamespaceOptions: Bool { self.underlying.has(3) }
        package var hasSelinuxOptions: Bool { self.underlying.has(4) }
        package var hasRunAsUser: Bool { self.underlying.has(5) }
        package var hasRunAsGroup: Bool { self.underlying.has(12) }
        package var hasSeccomp: Bool { self.underlying.has(15) }
        package var hasApparmor: Bool { self.underlying.has(16) }
    }

    /// runtime.v1.LinuxContainerUser
    package struct LinuxContainerUser: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 217) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var uid: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var gid: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var supplementalGroups: [Int64] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// runtime.v1.LinuxPodSandboxConfig
    package struct LinuxPodSandboxConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 218) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cgroupParent: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var securityContext: CRI.LinuxSandboxSecurityContext {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var sysctls: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        package var overhead: CRI.LinuxContainerResources {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var resources: CRI.LinuxContainerResources {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasSecurityContext: Bool { self.underlying.has(2) }
        package var hasOverhead: Bool { self.underlying.has(4) }
        package var hasResources: Bool { self.underlying.has(5) }
    }

    /// runtime.v1.LinuxPodSandboxStats
    package struct LinuxPodSandboxStats: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 219) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cpu: CRI.CpuUsage {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var memory: CRI.MemoryUsage {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var network: CRI.NetworkUsage {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var process: CRI.ProcessUsage {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var containers: [CRI.ContainerStats] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var io: CRI.IoUsage {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var hasCpu: Bool { self.underlying.has(1) }
        package var hasMemory: Bool { self.underlying.has(2) }
        package var hasNetwork: Bool { self.underlying.has(3) }
        package var hasProcess: Bool { self.underlying.has(4) }
        package var hasIo: Bool { self.underlying.has(6) }
    }

    /// runtime.v1.LinuxPodSandboxStatus
    package struct LinuxPodSandboxStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 220) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var namespaces: CRI.Namespace {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasNamespaces: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.LinuxRuntimeConfiguration
    package struct LinuxRuntimeConfiguration: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 221) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cgroupDriver: CRI.CgroupDriver {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.LinuxSandboxSecurityContext
    package struct LinuxSandboxSecurityContext: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 222) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var namespaceOptions: CRI.NamespaceOption {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var selinuxOptions: CRI.SELinuxOption {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var runAsUser: CRI.Int64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var readonlyRootfs: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var supplementalGroups: [Int64] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var privileged: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var seccompProfilePath: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var runAsGroup: CRI.Int64Value {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        package var seccomp: CRI.SecurityProfile {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var apparmor: CRI.SecurityProfile {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        package var supplementalGroupsPolicy: CRI.SupplementalGroupsPolicy {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        package var hasNamespaceOptions: Bool { self.underlying.has(1) }
        package var hasSelinuxOptions: Bool { self.underlying.has(2) }
        package var hasRunAsUser: Bool { self.underlying.has(3) }
        package var hasRunAsGroup: Bool { self.underlying.has(8) }
        package var hasSeccomp: Bool { self.underlying.has(9) }
        package var hasApparmor: Bool { self.underlying.has(10) }
    }

    /// runtime.v1.ListContainerStatsRequest
    package struct ListContainerStatsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 223) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.ContainerStatsFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ListContainerStatsResponse
    package struct ListContainerStatsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 224) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var stats: [CRI.ContainerStats] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.ListContainersRequest
    package struct ListContainersRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 225) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.ContainerFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ListContainersResponse
    package struct ListContainersResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 226) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containers: [CRI.Container] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.ListImagesRequest
    package struct ListImagesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 227) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.ImageFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ListImagesResponse
    package struct ListImagesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 228) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var images: [CRI.Image] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.ListMetricDescriptorsRequest
    package struct ListMetricDescriptorsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 229) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.ListMetricDescriptorsResponse
    package struct ListMetricDescriptorsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 230) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var descriptors: [CRI.MetricDescriptor] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.ListPodSandboxMetricsRequest
    package struct ListPodSandboxMetricsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 231) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.ListPodSandboxMetricsResponse
    package struct ListPodSandboxMetricsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 232) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podMetrics: [CRI.PodSandboxMetrics] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.ListPodSandboxRequest
    package struct ListPodSandboxRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 233) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.PodSandboxFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ListPodSandboxResponse
    package struct ListPodSandboxResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 234) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var items: [CRI.PodSandbox] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.ListPodSandboxStatsRequest
    package struct ListPodSandboxStatsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 235) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.PodSandboxStatsFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.ListPodSandboxStatsResponse
    package struct ListPodSandboxStatsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 236) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var stats: [CRI.PodSandboxStats] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.MemoryUsage
    package struct MemoryUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 237) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var workingSetBytes: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var availableBytes: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var usageBytes: CRI.UInt64Value {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var rssBytes: CRI.UInt64Value {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var pageFaults: CRI.UInt64Value {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var majorPageFaults: CRI.UInt64Value {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var psi: CRI.PsiStats {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        package var hasWorkingSetBytes: Bool { self.underlying.has(2) }
        package var hasAvailableBytes: Bool { self.underlying.has(3) }
        package var hasUsageBytes: Bool { self.underlying.has(4) }
        package var hasRssBytes: Bool { self.underlying.has(5) }
        package var hasPageFaults: Bool { self.underlying.has(6) }
        package var hasMajorPageFaults: Bool { self.underlying.has(7) }
        package var hasPsi: Bool { self.underlying.has(8) }
    }

    /// runtime.v1.Metric
    package struct Metric: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 238) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var timestamp: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var metricType: CRI.MetricType {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var labelValues: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        package var value: CRI.UInt64Value {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasValue: Bool { self.underlying.has(5) }
    }

    /// runtime.v1.MetricDescriptor
    package struct MetricDescriptor: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 239) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var help: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var labelKeys: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// runtime.v1.Mount
    package struct Mount: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 240) }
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
        package var readonly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var selinuxRelabel: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var propagation: CRI.MountPropagation {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var uidMappings: [CRI.IDMapping] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        package var gidMappings: [CRI.IDMapping] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        package var recursiveReadOnly: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        package var image: CRI.ImageSpec {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var imageSubPath: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        package var hasImage: Bool { self.underlying.has(9) }
    }

    /// runtime.v1.Namespace
    package struct Namespace: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 241) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var options: CRI.NamespaceOption {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasOptions: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.NamespaceOption
    package struct NamespaceOption: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 242) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var network: CRI.NamespaceMode {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var pid: CRI.NamespaceMode {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var ipc: CRI.NamespaceMode {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var targetId: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var usernsOptions: CRI.UserNamespace {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasUsernsOptions: Bool { self.underlying.has(5) }
    }

    /// runtime.v1.NetworkConfig
    package struct NetworkConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 243) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podCidr: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.NetworkInterfaceUsage
    package struct NetworkInterfaceUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 244) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var rxBytes: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var rxErrors: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var txBytes: CRI.UInt64Value {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var txErrors: CRI.UInt64Value {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasRxBytes: Bool { self.underlying.has(2) }
        package var hasRxErrors: Bool { self.underlying.has(3) }
        package var hasTxBytes: Bool { self.underlying.has(4) }
        package var hasTxErrors: Bool { self.underlying.has(5) }
    }

    /// runtime.v1.NetworkUsage
    package struct NetworkUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 245) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var defaultInterface: CRI.NetworkInterfaceUsage {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var interfaces: [CRI.NetworkInterfaceUsage] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var hasDefaultInterface: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.PodIP
    package struct PodIP: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 246) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.PodSandbox
    package struct PodSandbox: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 247) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metadata: CRI.PodSandboxMetadata {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var state: CRI.PodSandboxState {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var createdAt: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
        package var runtimeHandler: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.PodSandboxAttributes
    package struct PodSandboxAttributes: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 248) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metadata: CRI.PodSandboxMetadata {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.PodSandboxConfig
    package struct PodSandboxConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 249) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: CRI.PodSandboxMetadata {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hostname: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var logDirectory: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var dnsConfig: CRI.DNSConfig {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var portMappings: [CRI.PortMapping] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        package var linux: CRI.LinuxPodSandboxConfig {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        package var windows: CRI.WindowsPodSandboxConfig {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(1) }
        package var hasDnsConfig: Bool { self.underlying.has(4) }
        package var hasLinux: Bool { self.underlying.has(8) }
        package var hasWindows: Bool { self.underlying.has(9) }
    }

    /// runtime.v1.PodSandboxFilter
    package struct PodSandboxFilter: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 250) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var state: CRI.PodSandboxStateValue {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var labelSelector: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        package var hasState: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.PodSandboxMetadata
    package struct PodSandboxMetadata: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 251) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var uid: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var namespace: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var attempt: UInt32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// runtime.v1.PodSandboxMetrics
    package struct PodSandboxMetrics: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 252) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metrics: [CRI.Metric] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var containerMetrics: [CRI.ContainerMetrics] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// runtime.v1.PodSandboxNetworkStatus
    package struct PodSandboxNetworkStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 253) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var additionalIps: [CRI.PodIP] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// runtime.v1.PodSandboxStateValue
    package struct PodSandboxStateValue: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 254) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var state: CRI.PodSandboxState {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.PodSandboxStats
    package struct PodSandboxStats: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 255) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var attributes: CRI.PodSandboxAttributes {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var linux: CRI.LinuxPodSandboxStats {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var windows: CRI.WindowsPodSandboxStats {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasAttributes: Bool { self.underlying.has(1) }
        package var hasLinux: Bool { self.underlying.has(2) }
        package var hasWindows: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.PodSandboxStatsFilter
    package struct PodSandboxStatsFilter: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 256) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var labelSelector: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// runtime.v1.PodSandboxStatsRequest
    package struct PodSandboxStatsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 257) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.PodSandboxStatsResponse
    package struct PodSandboxStatsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 258) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var stats: CRI.PodSandboxStats {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasStats: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.PodSandboxStatus
    package struct PodSandboxStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 259) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metadata: CRI.PodSandboxMetadata {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var state: CRI.PodSandboxState {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var createdAt: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var network: CRI.PodSandboxNetworkStatus {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var linux: CRI.LinuxPodSandboxStatus {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var labels: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 8] }
            set { self.underlying[map: 8] = newValue }
        }
        package var runtimeHandler: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var hasMetadata: Bool { self.underlying.has(2) }
        package var hasNetwork: Bool { self.underlying.has(5) }
        package var hasLinux: Bool { self.underlying.has(6) }
    }

    /// runtime.v1.PodSandboxStatusRequest
    package struct PodSandboxStatusRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 260) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var verbose: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.PodSandboxStatusResponse
    package struct PodSandboxStatusResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 261) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var status: CRI.PodSandboxStatus {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var info: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        package var containersStatuses: [CRI.ContainerStatus] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var timestamp: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasStatus: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.PortForwardRequest
    package struct PortForwardRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 262) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var port: [Int32] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// runtime.v1.PortForwardResponse
    package struct PortForwardResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 263) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var url: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.PortMapping
    package struct PortMapping: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 264) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var `protocol`: CRI.ProtocolValue {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var containerPort: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hostPort: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hostIp: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// runtime.v1.ProcessUsage
    package struct ProcessUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 265) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var processCount: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasProcessCount: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.PsiData
    package struct PsiData: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 266) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var total: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var avg10: Double {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var avg60: Double {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var avg300: Double {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// runtime.v1.PsiStats
    package struct PsiStats: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 267) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var full: CRI.PsiData {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var some: CRI.PsiData {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasFull: Bool { self.underlying.has(1) }
        package var hasSome: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.PullImageRequest
    package struct PullImageRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 268) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var image: CRI.ImageSpec {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var auth: CRI.AuthConfig {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var sandboxConfig: CRI.PodSandboxConfig {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasImage: Bool { self.underlying.has(1) }
        package var hasAuth: Bool { self.underlying.has(2) }
        package var hasSandboxConfig: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.PullImageResponse
    package struct PullImageResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 269) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var imageRef: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.RemoveContainerRequest
    package struct RemoveContainerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 270) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.RemoveContainerResponse
    package struct RemoveContainerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 271) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.RemoveImageRequest
    package struct RemoveImageRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 272) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var image: CRI.ImageSpec {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasImage: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.RemoveImageResponse
    package struct RemoveImageResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 273) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.RemovePodSandboxRequest
    package struct RemovePodSandboxRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 274) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.RemovePodSandboxResponse
    package struct RemovePodSandboxResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 275) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.ReopenContainerLogRequest
    package struct ReopenContainerLogRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 276) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.ReopenContainerLogResponse
    package struct ReopenContainerLogResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 277) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.RunPodSandboxRequest
    package struct RunPodSandboxRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 278) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var config: CRI.PodSandboxConfig {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var runtimeHandler: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasConfig: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.RunPodSandboxResponse
    package struct RunPodSandboxResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 279) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.RuntimeCondition
    package struct RuntimeCondition: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 280) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var status: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var message: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// runtime.v1.RuntimeConfig
    package struct RuntimeConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 281) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var networkConfig: CRI.NetworkConfig {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasNetworkConfig: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.RuntimeConfigRequest
    package struct RuntimeConfigRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 282) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.RuntimeConfigResponse
    package struct RuntimeConfigResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 283) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var linux: CRI.LinuxRuntimeConfiguration {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasLinux: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.RuntimeFeatures
    package struct RuntimeFeatures: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 284) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var supplementalGroupsPolicy: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var userNamespacesHostNetwork: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.RuntimeHandler
    package struct RuntimeHandler: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 285) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var features: CRI.RuntimeHandlerFeatures {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasFeatures: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.RuntimeHandlerFeatures
    package struct RuntimeHandlerFeatures: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 286) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var recursiveReadOnlyMounts: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var userNamespaces: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.RuntimeStatus
    package struct RuntimeStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 287) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var conditions: [CRI.RuntimeCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.SELinuxOption
    package struct SELinuxOption: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 288) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var user: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var role: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var type: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var level: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// runtime.v1.SecurityProfile
    package struct SecurityProfile: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 289) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var profileType: CRI.SecurityProfile.ProfileType {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var localhostRef: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }

        /// runtime.v1.SecurityProfile.ProfileType
        package struct ProfileType: ProtobufEnum {
            package var rawValue: Int32
            package init(rawValue: Int32) { self.rawValue = rawValue }
            package static let runtimeDefault = ProfileType(rawValue: 0)
            package static let unconfined = ProfileType(rawValue: 1)
            package static let localhost = ProfileType(rawValue: 2)
        }
    }

    /// runtime.v1.StartContainerRequest
    package struct StartContainerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 290) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.StartContainerResponse
    package struct StartContainerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 291) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.StatusRequest
    package struct StatusRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 292) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var verbose: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.StatusResponse
    package struct StatusResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 293) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var status: CRI.RuntimeStatus {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var info: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        package var runtimeHandlers: [CRI.RuntimeHandler] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var features: CRI.RuntimeFeatures {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasStatus: Bool { self.underlying.has(1) }
        package var hasFeatures: Bool { self.underlying.has(4) }
    }

    /// runtime.v1.StopContainerRequest
    package struct StopContainerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 294) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var timeout: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.StopContainerResponse
    package struct StopContainerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 295) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.StopPodSandboxRequest
    package struct StopPodSandboxRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 296) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.StopPodSandboxResponse
    package struct StopPodSandboxResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 297) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.StreamContainerStatsRequest
    package struct StreamContainerStatsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 298) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.ContainerStatsFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.StreamContainerStatsResponse
    package struct StreamContainerStatsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 299) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerStats: [CRI.ContainerStats] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.StreamContainersRequest
    package struct StreamContainersRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 300) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.ContainerFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.StreamContainersResponse
    package struct StreamContainersResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 301) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containers: [CRI.Container] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.StreamImagesRequest
    package struct StreamImagesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 302) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.ImageFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.StreamImagesResponse
    package struct StreamImagesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 303) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var images: [CRI.Image] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.StreamPodSandboxMetricsRequest
    package struct StreamPodSandboxMetricsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 304) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.StreamPodSandboxMetricsResponse
    package struct StreamPodSandboxMetricsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 305) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxMetrics: [CRI.PodSandboxMetrics] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.StreamPodSandboxStatsRequest
    package struct StreamPodSandboxStatsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 306) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.PodSandboxStatsFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.StreamPodSandboxStatsResponse
    package struct StreamPodSandboxStatsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 307) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxStats: [CRI.PodSandboxStats] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.StreamPodSandboxesRequest
    package struct StreamPodSandboxesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 308) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var filter: CRI.PodSandboxFilter {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasFilter: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.StreamPodSandboxesResponse
    package struct StreamPodSandboxesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 309) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxes: [CRI.PodSandbox] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// runtime.v1.SwapUsage
    package struct SwapUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 310) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var swapAvailableBytes: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var swapUsageBytes: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasSwapAvailableBytes: Bool { self.underlying.has(2) }
        package var hasSwapUsageBytes: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.UInt64Value
    package struct UInt64Value: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 311) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var value: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.UpdateContainerResourcesRequest
    package struct UpdateContainerResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 312) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var containerId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var linux: CRI.LinuxContainerResources {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var windows: CRI.WindowsContainerResources {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var hasLinux: Bool { self.underlying.has(2) }
        package var hasWindows: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.UpdateContainerResourcesResponse
    package struct UpdateContainerResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 313) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.UpdatePodSandboxResourcesRequest
    package struct UpdatePodSandboxResourcesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 314) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSandboxId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var overhead: CRI.LinuxContainerResources {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var resources: CRI.LinuxContainerResources {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasOverhead: Bool { self.underlying.has(2) }
        package var hasResources: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.UpdatePodSandboxResourcesResponse
    package struct UpdatePodSandboxResourcesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 315) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.UpdateRuntimeConfigRequest
    package struct UpdateRuntimeConfigRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 316) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var runtimeConfig: CRI.RuntimeConfig {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasRuntimeConfig: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.UpdateRuntimeConfigResponse
    package struct UpdateRuntimeConfigResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 317) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// runtime.v1.UserNamespace
    package struct UserNamespace: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 318) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var mode: CRI.NamespaceMode {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var uids: [CRI.IDMapping] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var gids: [CRI.IDMapping] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// runtime.v1.VersionRequest
    package struct VersionRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 319) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var version: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.VersionResponse
    package struct VersionResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 320) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var version: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var runtimeName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var runtimeVersion: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var runtimeApiVersion: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// runtime.v1.WindowsContainerConfig
    package struct WindowsContainerConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 321) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var resources: CRI.WindowsContainerResources {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var securityContext: CRI.WindowsContainerSecurityContext {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasResources: Bool { self.underlying.has(1) }
        package var hasSecurityContext: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.WindowsContainerResources
    package struct WindowsContainerResources: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 322) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cpuShares: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var cpuCount: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var cpuMaximum: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var memoryLimitInBytes: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var rootfsSizeInBytes: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var affinityCpus: [CRI.WindowsCpuGroupAffinity] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// runtime.v1.WindowsContainerSecurityContext
    package struct WindowsContainerSecurityContext: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 323) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var runAsUsername: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var credentialSpec: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hostProcess: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// runtime.v1.WindowsContainerStats
    package struct WindowsContainerStats: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 324) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var attributes: CRI.ContainerAttributes {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var cpu: CRI.WindowsCpuUsage {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var memory: CRI.WindowsMemoryUsage {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var writableLayer: CRI.WindowsFilesystemUsage {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasAttributes: Bool { self.underlying.has(1) }
        package var hasCpu: Bool { self.underlying.has(2) }
        package var hasMemory: Bool { self.underlying.has(3) }
        package var hasWritableLayer: Bool { self.underlying.has(4) }
    }

    /// runtime.v1.WindowsCpuGroupAffinity
    package struct WindowsCpuGroupAffinity: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 325) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cpuMask: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var cpuGroup: UInt32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// runtime.v1.WindowsCpuUsage
    package struct WindowsCpuUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 326) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var usageCoreNanoSeconds: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var usageNanoCores: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasUsageCoreNanoSeconds: Bool { self.underlying.has(2) }
        package var hasUsageNanoCores: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.WindowsFilesystemUsage
    package struct WindowsFilesystemUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 327) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var fsId: CRI.FilesystemIdentifier {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var usedBytes: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasFsId: Bool { self.underlying.has(2) }
        package var hasUsedBytes: Bool { self.underlying.has(3) }
    }

    /// runtime.v1.WindowsMemoryUsage
    package struct WindowsMemoryUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 328) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var workingSetBytes: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var availableBytes: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var pageFaults: CRI.UInt64Value {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var commitMemoryBytes: CRI.UInt64Value {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasWorkingSetBytes: Bool { self.underlying.has(2) }
        package var hasAvailableBytes: Bool { self.underlying.has(3) }
        package var hasPageFaults: Bool { self.underlying.has(4) }
        package var hasCommitMemoryBytes: Bool { self.underlying.has(5) }
    }

    /// runtime.v1.WindowsNamespaceOption
    package struct WindowsNamespaceOption: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 329) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var network: CRI.NamespaceMode {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// runtime.v1.WindowsNetworkInterfaceUsage
    package struct WindowsNetworkInterfaceUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 330) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var rxBytes: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var rxPacketsDropped: CRI.UInt64Value {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var txBytes: CRI.UInt64Value {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var txPacketsDropped: CRI.UInt64Value {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasRxBytes: Bool { self.underlying.has(2) }
        package var hasRxPacketsDropped: Bool { self.underlying.has(3) }
        package var hasTxBytes: Bool { self.underlying.has(4) }
        package var hasTxPacketsDropped: Bool { self.underlying.has(5) }
    }

    /// runtime.v1.WindowsNetworkUsage
    package struct WindowsNetworkUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 331) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var defaultInterface: CRI.WindowsNetworkInterfaceUsage {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var interfaces: [CRI.WindowsNetworkInterfaceUsage] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var hasDefaultInterface: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.WindowsPodSandboxConfig
    package struct WindowsPodSandboxConfig: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 332) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var securityContext: CRI.WindowsSandboxSecurityContext {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasSecurityContext: Bool { self.underlying.has(1) }
    }

    /// runtime.v1.WindowsPodSandboxStats
    package struct WindowsPodSandboxStats: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 333) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var cpu: CRI.WindowsCpuUsage {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var memory: CRI.WindowsMemoryUsage {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var network: CRI.WindowsNetworkUsage {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var process: CRI.WindowsProcessUsage {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var containers: [CRI.WindowsContainerStats] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var hasCpu: Bool { self.underlying.has(1) }
        package var hasMemory: Bool { self.underlying.has(2) }
        package var hasNetwork: Bool { self.underlying.has(3) }
        package var hasProcess: Bool { self.underlying.has(4) }
    }

    /// runtime.v1.WindowsProcessUsage
    package struct WindowsProcessUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 334) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var timestamp: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var processCount: CRI.UInt64Value {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasProcessCount: Bool { self.underlying.has(2) }
    }

    /// runtime.v1.WindowsSandboxSecurityContext
    package struct WindowsSandboxSecurityContext: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 335) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var runAsUsername: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var credentialSpec: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hostProcess: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var namespaceOptions: CRI.WindowsNamespaceOption {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasNamespaceOptions: Bool { self.underlying.has(4) }
    }

    /// The methods of runtime.v1.ImageService.
    package enum ImageService {
        package static let imageFsInfo = RPCMethod<CRI.ImageFsInfoRequest, CRI.ImageFsInfoResponse>(
            service: "runtime.v1.ImageService", name: "ImageFsInfo",
            clientStreaming: false, serverStreaming: false)
        package static let imageStatus = RPCMethod<CRI.ImageStatusRequest, CRI.ImageStatusResponse>(
            service: "runtime.v1.ImageService", name: "ImageStatus",
            clientStreaming: false, serverStreaming: false)
        package static let listImages = RPCMethod<CRI.ListImagesRequest, CRI.ListImagesResponse>(
            service: "runtime.v1.ImageService", name: "ListImages",
            clientStreaming: false, serverStreaming: false)
        package static let pullImage = RPCMethod<CRI.PullImageRequest, CRI.PullImageResponse>(
            service: "runtime.v1.ImageService", name: "PullImage",
            clientStreaming: false, serverStreaming: false)
        package static let removeImage = RPCMethod<CRI.RemoveImageRequest, CRI.RemoveImageResponse>(
            service: "runtime.v1.ImageService", name: "RemoveImage",
            clientStreaming: false, serverStreaming: false)
        package static let streamImages = RPCMethod<CRI.StreamImagesRequest, CRI.StreamImagesResponse>(
            service: "runtime.v1.ImageService", name: "StreamImages",
            clientStreaming: false, serverStreaming: true)
    }

    /// The methods of runtime.v1.RuntimeService.
    package enum RuntimeService {
        package static let attach = RPCMethod<CRI.AttachRequest, CRI.AttachResponse>(
            service: "runtime.v1.RuntimeService", name: "Attach",
            clientStreaming: false, serverStreaming: false)
        package static let checkpointContainer = RPCMethod<CRI.CheckpointContainerRequest, CRI.CheckpointContainerResponse>(
            service: "runtime.v1.RuntimeService", name: "CheckpointContainer",
            clientStreaming: false, serverStreaming: false)
        package static let containerStats = RPCMethod<CRI.ContainerStatsRequest, CRI.ContainerStatsResponse>(
            service: "runtime.v1.RuntimeService", name: "ContainerStats",
            clientStreaming: false, serverStreaming: false)
        package static let containerStatus = RPCMethod<CRI.ContainerStatusRequest, CRI.ContainerStatusResponse>(
            service: "runtime.v1.RuntimeService", name: "ContainerStatus",
            clientStreaming: false, serverStreaming: false)
        package static let createContainer = RPCMethod<CRI.CreateContainerRequest, CRI.CreateContainerResponse>(
            service: "runtime.v1.RuntimeService", name: "CreateContainer",
            clientStreaming: false, serverStreaming: false)
        package static let exec = RPCMethod<CRI.ExecRequest, CRI.ExecResponse>(
            service: "runtime.v1.RuntimeService", name: "Exec",
            clientStreaming: false, serverStreaming: false)
        package static let execSync = RPCMethod<CRI.ExecSyncRequest, CRI.ExecSyncResponse>(
            service: "runtime.v1.RuntimeService", name: "ExecSync",
            clientStreaming: false, serverStreaming: false)
        package static let getContainerEvents = RPCMethod<CRI.GetEventsRequest, CRI.ContainerEventResponse>(
            service: "runtime.v1.RuntimeService", name: "GetContainerEvents",
            clientStreaming: false, serverStreaming: true)
        package static let listContainerStats = RPCMethod<CRI.ListContainerStatsRequest, CRI.ListContainerStatsResponse>(
            service: "runtime.v1.RuntimeService", name: "ListContainerStats",
            clientStreaming: false, serverStreaming: false)
        package static let listContainers = RPCMethod<CRI.ListContainersRequest, CRI.ListContainersResponse>(
            service: "runtime.v1.RuntimeService", name: "ListContainers",
            clientStreaming: false, serverStreaming: false)
        package static let listMetricDescriptors = RPCMethod<CRI.ListMetricDescriptorsRequest, CRI.ListMetricDescriptorsResponse>(
            service: "runtime.v1.RuntimeService", name: "ListMetricDescriptors",
            clientStreaming: false, serverStreaming: false)
        package static let listPodSandbox = RPCMethod<CRI.ListPodSandboxRequest, CRI.ListPodSandboxResponse>(
            service: "runtime.v1.RuntimeService", name: "ListPodSandbox",
            clientStreaming: false, serverStreaming: false)
        package static let listPodSandboxMetrics = RPCMethod<CRI.ListPodSandboxMetricsRequest, CRI.ListPodSandboxMetricsResponse>(
            service: "runtime.v1.RuntimeService", name: "ListPodSandboxMetrics",
            clientStreaming: false, serverStreaming: false)
        package static let listPodSandboxStats = RPCMethod<CRI.ListPodSandboxStatsRequest, CRI.ListPodSandboxStatsResponse>(
            service: "runtime.v1.RuntimeService", name: "ListPodSandboxStats",
            clientStreaming: false, serverStreaming: false)
        package static let podSandboxStats = RPCMethod<CRI.PodSandboxStatsRequest, CRI.PodSandboxStatsResponse>(
            service: "runtime.v1.RuntimeService", name: "PodSandboxStats",
            clientStreaming: false, serverStreaming: false)
        package static let podSandboxStatus = RPCMethod<CRI.PodSandboxStatusRequest, CRI.PodSandboxStatusResponse>(
            service: "runtime.v1.RuntimeService", name: "PodSandboxStatus",
            clientStreaming: false, serverStreaming: false)
        package static let portForward = RPCMethod<CRI.PortForwardRequest, CRI.PortForwardResponse>(
            service: "runtime.v1.RuntimeService", name: "PortForward",
            clientStreaming: false, serverStreaming: false)
        package static let removeContainer = RPCMethod<CRI.RemoveContainerRequest, CRI.RemoveContainerResponse>(
            service: "runtime.v1.RuntimeService", name: "RemoveContainer",
            clientStreaming: false, serverStreaming: false)
        package static let removePodSandbox = RPCMethod<CRI.RemovePodSandboxRequest, CRI.RemovePodSandboxResponse>(
            service: "runtime.v1.RuntimeService", name: "RemovePodSandbox",
            clientStreaming: false, serverStreaming: false)
        package static let reopenContainerLog = RPCMethod<CRI.ReopenContainerLogRequest, CRI.ReopenContainerLogResponse>(
            service: "runtime.v1.RuntimeService", name: "ReopenContainerLog",
            clientStreaming: false, serverStreaming: false)
        package static let runPodSandbox = RPCMethod<CRI.RunPodSandboxRequest, CRI.RunPodSandboxResponse>(
            service: "runtime.v1.RuntimeService", name: "RunPodSandbox",
            clientStreaming: false, serverStreaming: false)
        package static let runtimeConfig = RPCMethod<CRI.RuntimeConfigRequest, CRI.RuntimeConfigResponse>(
            service: "runtime.v1.RuntimeService", name: "RuntimeConfig",
            clientStreaming: false, serverStreaming: false)
        package static let startContainer = RPCMethod<CRI.StartContainerRequest, CRI.StartContainerResponse>(
            service: "runtime.v1.RuntimeService", name: "StartContainer",
            clientStreaming: false, serverStreaming: false)
        package static let status = RPCMethod<CRI.StatusRequest, CRI.StatusResponse>(
            service: "runtime.v1.RuntimeService", name: "Status",
            clientStreaming: false, serverStreaming: false)
        package static let stopContainer = RPCMethod<CRI.StopContainerRequest, CRI.StopContainerResponse>(
            service: "runtime.v1.RuntimeService", name: "StopContainer",
            clientStreaming: false, serverStreaming: false)
        package static let stopPodSandbox = RPCMethod<CRI.StopPodSandboxRequest, CRI.StopPodSandboxResponse>(
            service: "runtime.v1.RuntimeService", name: "StopPodSandbox",
            clientStreaming: false, serverStreaming: false)
        package static let streamContainerStats = RPCMethod<CRI.StreamContainerStatsRequest, CRI.StreamContainerStatsResponse>(
            service: "runtime.v1.RuntimeService", name: "StreamContainerStats",
            clientStreaming: false, serverStreaming: true)
        package static let streamContainers = RPCMethod<CRI.StreamContainersRequest, CRI.StreamContainersResponse>(
            service: "runtime.v1.RuntimeService", name: "StreamContainers",
            clientStreaming: false, serverStreaming: true)
        package static let streamPodSandboxMetrics = RPCMethod<CRI.StreamPodSandboxMetricsRequest, CRI.StreamPodSandboxMetricsResponse>(
            service: "runtime.v1.RuntimeService", name: "StreamPodSandboxMetrics",
            clientStreaming: false, serverStreaming: true)
        package static let streamPodSandboxStats = RPCMethod<CRI.StreamPodSandboxStatsRequest, CRI.StreamPodSandboxStatsResponse>(
            service: "runtime.v1.RuntimeService", name: "StreamPodSandboxStats",
            clientStreaming: false, serverStreaming: true)
        package static let streamPodSandboxes = RPCMethod<CRI.StreamPodSandboxesRequest, CRI.StreamPodSandboxesResponse>(
            service: "runtime.v1.RuntimeService", name: "StreamPodSandboxes",
            clientStreaming: false, serverStreaming: true)
        package static let updateContainerResources = RPCMethod<CRI.UpdateContainerResourcesRequest, CRI.UpdateContainerResourcesResponse>(
            service: "runtime.v1.RuntimeService", name: "UpdateContainerResources",
            clientStreaming: false, serverStreaming: false)
        package static let updatePodSandboxResources = RPCMethod<CRI.UpdatePodSandboxResourcesRequest, CRI.UpdatePodSandboxResourcesResponse>(
            service: "runtime.v1.RuntimeService", name: "UpdatePodSandboxResources",
            clientStreaming: false, serverStreaming: false)
        package static let updateRuntimeConfig = RPCMethod<CRI.UpdateRuntimeConfigRequest, CRI.UpdateRuntimeConfigResponse>(
            service: "runtime.v1.RuntimeService", name: "UpdateRuntimeConfig",
            clientStreaming: false, serverStreaming: false)
        package static let version = RPCMethod<CRI.VersionRequest, CRI.VersionResponse>(
            service: "runtime.v1.RuntimeService", name: "Version",
            clientStreaming: false, serverStreaming: false)
    }

}
