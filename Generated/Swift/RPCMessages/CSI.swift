// Made by protoc-gen-martlet from csi/v1.proto. Do not edit.

/// The types of `csi.v1`.
package enum CSI {}

extension CSI {
    /// csi.v1.VolumeCapability
    package struct VolumeCapability: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 336) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One of the first two.
        package var block: CSI.VolumeCapability.BlockVolume {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var mount: CSI.VolumeCapability.MountVolume {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var accessMode: CSI.VolumeCapability.AccessMode {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasBlock: Bool { self.underlying.has(1) }
        package var hasMount: Bool { self.underlying.has(2) }
        package var hasAccessMode: Bool { self.underlying.has(3) }

        /// csi.v1.VolumeCapability.BlockVolume
        package struct BlockVolume: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 337) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
        }

        /// csi.v1.VolumeCapability.MountVolume
        package struct MountVolume: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 338) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var fsType: String {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }
            package var mountFlags: [String] {
                get { self.underlying[list: 2] }
                set { self.underlying[list: 2] = newValue }
            }
            /// The group that the volume's files are to belong to.
            package var volumeMountGroup: String {
                get { self.underlying[3] }
                set { self.underlying[3] = newValue }
            }
        }

        /// csi.v1.VolumeCapability.AccessMode
        package struct AccessMode: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 339) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var mode: CSI.VolumeCapability.AccessMode.Mode {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }

            /// csi.v1.VolumeCapability.AccessMode.Mode
            package struct Mode: ProtobufEnum {
                package var rawValue: Int32
                package init(rawValue: Int32) { self.rawValue = rawValue }
                package static let unknown = Mode(rawValue: 0)
                package static let singleNodeWriter = Mode(rawValue: 1)
                package static let singleNodeReaderOnly = Mode(rawValue: 2)
                package static let multiNodeReaderOnly = Mode(rawValue: 3)
                package static let multiNodeSingleWriter = Mode(rawValue: 4)
                package static let multiNodeMultiWriter = Mode(rawValue: 5)
                package static let singleNodeSingleWriter = Mode(rawValue: 6)
                package static let singleNodeMultiWriter = Mode(rawValue: 7)
            }
        }
    }

    /// csi.v1.NodeStageVolumeRequest
    package struct NodeStageVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 340) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var publishContext: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        package var stagingTargetPath: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var volumeCapability: CSI.VolumeCapability {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var secrets: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        package var volumeContext: [String: String] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
        package var hasVolumeCapability: Bool { self.underlying.has(4) }
    }

    /// csi.v1.NodeStageVolumeResponse
    package struct NodeStageVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 341) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.NodeUnstageVolumeRequest
    package struct NodeUnstageVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 342) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var stagingTargetPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// csi.v1.NodeUnstageVolumeResponse
    package struct NodeUnstageVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 343) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.NodePublishVolumeRequest
    package struct NodePublishVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 344) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var publishContext: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        package var stagingTargetPath: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var targetPath: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var volumeCapability: CSI.VolumeCapability {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var readonly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var secrets: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        package var volumeContext: [String: String] {
            get { self.underlying[map: 8] }
            set { self.underlying[map: 8] = newValue }
        }
        package var hasVolumeCapability: Bool { self.underlying.has(5) }
    }

    /// csi.v1.NodePublishVolumeResponse
    package struct NodePublishVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 345) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.NodeUnpublishVolumeRequest
    package struct NodeUnpublishVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 346) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var targetPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// csi.v1.NodeUnpublishVolumeResponse
    package struct NodeUnpublishVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 347) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.NodeGetVolumeStatsRequest
    package struct NodeGetVolumeStatsRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 348) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var volumePath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var stagingTargetPath: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// csi.v1.VolumeUsage
    package struct VolumeUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 349) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var available: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var total: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var used: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var unit: CSI.VolumeUsage.Unit {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }

        /// csi.v1.VolumeUsage.Unit
        package struct Unit: ProtobufEnum {
            package var rawValue: Int32
            package init(rawValue: Int32) { self.rawValue = rawValue }
            package static let unknown = Unit(rawValue: 0)
            package static let bytes = Unit(rawValue: 1)
            package static let inodes = Unit(rawValue: 2)
        }
    }

    /// csi.v1.NodeGetVolumeStatsResponse
    package struct NodeGetVolumeStatsResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 350) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var usage: [CSI.VolumeUsage] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// csi.v1.CapacityRange
    package struct CapacityRange: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 351) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var requiredBytes: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var limitBytes: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// csi.v1.NodeExpandVolumeRequest
    package struct NodeExpandVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 352) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var volumePath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var capacityRange: CSI.CapacityRange {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var stagingTargetPath: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var volumeCapability: CSI.VolumeCapability {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var secrets: [String: String] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
        package var hasCapacityRange: Bool { self.underlying.has(3) }
        package var hasVolumeCapability: Bool { self.underlying.has(5) }
    }

    /// csi.v1.NodeExpandVolumeResponse
    package struct NodeExpandVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 353) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var capacityBytes: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// csi.v1.NodeGetCapabilitiesRequest
    package struct NodeGetCapabilitiesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 354) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.NodeServiceCapability
    package struct NodeServiceCapability: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 355) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var rpc: CSI.NodeServiceCapability.RPC {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasRpc: Bool { self.underlying.has(1) }

        /// csi.v1.NodeServiceCapability.RPC
        package struct RPC: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 356) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var type: CSI.NodeServiceCapability.RPC.TypeValue {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }

            /// csi.v1.NodeServiceCapability.RPC.Type
            package struct TypeValue: ProtobufEnum {
                package var rawValue: Int32
                package init(rawValue: Int32) { self.rawValue = rawValue }
                package static let unknown = TypeValue(rawValue: 0)
                package static let stageUnstageVolume = TypeValue(rawValue: 1)
                package static let getVolumeStats = TypeValue(rawValue: 2)
                package static let expandVolume = TypeValue(rawValue: 3)
                package static let volumeCondition = TypeValue(rawValue: 4)
                package static let singleNodeMultiWriter = TypeValue(rawValue: 5)
                package static let volumeMountGroup = TypeValue(rawValue: 6)
            }
        }
    }

    /// csi.v1.NodeGetCapabilitiesResponse
    package struct NodeGetCapabilitiesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 357) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var capabilities: [CSI.NodeServiceCapability] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// csi.v1.NodeGetInfoRequest
    package struct NodeGetInfoRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 358) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.Topology
    package struct Topology: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 359) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var segments: [String: String] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
    }

    /// csi.v1.NodeGetInfoResponse
    package struct NodeGetInfoResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 360) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var nodeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var maxVolumesPerNode: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var accessibleTopology: CSI.Topology {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasAccessibleTopology: Bool { self.underlying.has(3) }
    }

    /// csi.v1.GetPluginInfoRequest
    package struct GetPluginInfoRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 361) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.GetPluginInfoResponse
    package struct GetPluginInfoResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 362) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var vendorVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// csi.v1.GetPluginCapabilitiesRequest
    package struct GetPluginCapabilitiesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 363) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.PluginCapability
    package struct PluginCapability: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 364) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One of the two.
        package var service: CSI.PluginCapability.Service {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var volumeExpansion: CSI.PluginCapability.VolumeExpansion {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasService: Bool { self.underlying.has(1) }
        package var hasVolumeExpansion: Bool { self.underlying.has(2) }

        /// csi.v1.PluginCapability.Service
        package struct Service: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 365) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var type: CSI.PluginCapability.Service.TypeValue {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }

            /// csi.v1.PluginCapability.Service.Type
            package struct TypeValue: ProtobufEnum {
                package var rawValue: Int32
                package init(rawValue: Int32) { self.rawValue = rawValue }
                package static let unknown = TypeValue(rawValue: 0)
                package static let controllerService = TypeValue(rawValue: 1)
                package static let volumeAccessibilityConstraints = TypeValue(rawValue: 2)
            }
        }

        /// csi.v1.PluginCapability.VolumeExpansion
        package struct VolumeExpansion: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 366) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var type: CSI.PluginCapability.VolumeExpansion.TypeValue {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }

            /// csi.v1.PluginCapability.VolumeExpansion.Type
            package struct TypeValue: ProtobufEnum {
                package var rawValue: Int32
                package init(rawValue: Int32) { self.rawValue = rawValue }
                package static let unknown = TypeValue(rawValue: 0)
                package static let online = TypeValue(rawValue: 1)
                package static let offline = TypeValue(rawValue: 2)
            }
        }
    }

    /// csi.v1.GetPluginCapabilitiesResponse
    package struct GetPluginCapabilitiesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 367) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var capabilities: [CSI.PluginCapability] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// csi.v1.ProbeRequest
    package struct ProbeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 368) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.ProbeResponse
    package struct ProbeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 369) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var ready: Google.BoolValue {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasReady: Bool { self.underlying.has(1) }
    }

    /// csi.v1.VolumeContentSource
    package struct VolumeContentSource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 370) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One of the two.
        package var snapshot: CSI.VolumeContentSource.SnapshotSource {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var volume: CSI.VolumeContentSource.VolumeSource {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasSnapshot: Bool { self.underlying.has(1) }
        package var hasVolume: Bool { self.underlying.has(2) }

        /// csi.v1.VolumeContentSource.SnapshotSource
        package struct SnapshotSource: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 371) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var snapshotId: String {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }
        }

        /// csi.v1.VolumeContentSource.VolumeSource
        package struct VolumeSource: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 372) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var volumeId: String {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }
        }
    }

    /// csi.v1.TopologyRequirement
    package struct TopologyRequirement: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 373) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var requisite: [CSI.Topology] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var preferred: [CSI.Topology] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// csi.v1.CreateVolumeRequest
    package struct CreateVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 374) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var capacityRange: CSI.CapacityRange {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var volumeCapabilities: [CSI.VolumeCapability] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var parameters: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var volumeContentSource: CSI.VolumeContentSource {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var accessibilityRequirements: CSI.TopologyRequirement {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var hasCapacityRange: Bool { self.underlying.has(2) }
        package var hasVolumeContentSource: Bool { self.underlying.has(6) }
        package var hasAccessibilityRequirements: Bool { self.underlying.has(7) }
    }

    /// csi.v1.Volume
    package struct Volume: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 375) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var capacityBytes: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var volumeId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var volumeContext: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        package var contentSource: CSI.VolumeContentSource {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var accessibleTopology: [CSI.Topology] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var hasContentSource: Bool { self.underlying.has(4) }
    }

    /// csi.v1.CreateVolumeResponse
    package struct CreateVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 376) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volume: CSI.Volume {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasVolume: Bool { self.underlying.has(1) }
    }

    /// csi.v1.DeleteVolumeRequest
    package struct DeleteVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 377) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var secrets: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// csi.v1.DeleteVolumeResponse
    package struct DeleteVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 378) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.ValidateVolumeCapabilitiesRequest
    package struct ValidateVolumeCapabilitiesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 379) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var volumeCapabilities: [CSI.VolumeCapability] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// csi.v1.ValidateVolumeCapabilitiesResponse
    package struct ValidateVolumeCapabilitiesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 380) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var confirmed: CSI.ValidateVolumeCapabilitiesResponse.Confirmed {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasConfirmed: Bool { self.underlying.has(1) }

        /// csi.v1.ValidateVolumeCapabilitiesResponse.Confirmed
        package struct Confirmed: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 381) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var volumeCapabilities: [CSI.VolumeCapability] {
                get { self.underlying[list: 2] }
                set { self.underlying[list: 2] = newValue }
            }
        }
    }

    /// csi.v1.ControllerGetCapabilitiesRequest
    package struct ControllerGetCapabilitiesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 382) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.ControllerServiceCapability
    package struct ControllerServiceCapability: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 383) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var rpc: CSI.ControllerServiceCapability.RPC {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasRpc: Bool { self.underlying.has(1) }

        /// csi.v1.ControllerServiceCapability.RPC
        package struct RPC: TypedMessage, FieldValue {
            package static var schema: MessageSchema { MessageSchema(rpcIndex: 384) }
            package var underlying: Message
            package init(underlying: Message) { self.underlying = underlying }
            package var type: CSI.ControllerServiceCapability.RPC.TypeValue {
                get { self.underlying[1] }
                set { self.underlying[1] = newValue }
            }

            /// csi.v1.ControllerServiceCapability.RPC.Type
            package struct TypeValue: ProtobufEnum {
                package var rawValue: Int32
                package init(rawValue: Int32) { self.rawValue = rawValue }
                package static let unknown = TypeValue(rawValue: 0)
                package static let createDeleteVolume = TypeValue(rawValue: 1)
                package static let createDeleteSnapshot = TypeValue(rawValue: 5)
                package static let cloneVolume = TypeValue(rawValue: 7)
                package static let expandVolume = TypeValue(rawValue: 9)
                package static let singleNodeMultiWriter = TypeValue(rawValue: 13)
            }
        }
    }

    /// csi.v1.ControllerGetCapabilitiesResponse
    package struct ControllerGetCapabilitiesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 385) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var capabilities: [CSI.ControllerServiceCapability] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// csi.v1.CreateSnapshotRequest
    package struct CreateSnapshotRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 386) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var sourceVolumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var parameters: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
    }

    /// csi.v1.Snapshot
    package struct Snapshot: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 387) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var sizeBytes: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var snapshotId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var sourceVolumeId: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var creationTime: Google.Timestamp {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var readyToUse: Bool {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var hasCreationTime: Bool { self.underlying.has(4) }
    }

    /// csi.v1.CreateSnapshotResponse
    package struct CreateSnapshotResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 388) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var snapshot: CSI.Snapshot {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasSnapshot: Bool { self.underlying.has(1) }
    }

    /// csi.v1.DeleteSnapshotRequest
    package struct DeleteSnapshotRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 389) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var snapshotId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// csi.v1.DeleteSnapshotResponse
    package struct DeleteSnapshotResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 390) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// csi.v1.ControllerExpandVolumeRequest
    package struct ControllerExpandVolumeRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 391) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var volumeId: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var capacityRange: CSI.CapacityRange {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasCapacityRange: Bool { self.underlying.has(2) }
    }

    /// csi.v1.ControllerExpandVolumeResponse
    package struct ControllerExpandVolumeResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 392) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var capacityBytes: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var nodeExpansionRequired: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The methods of csi.v1.Node.
    package enum NodeService {
        package static let nodeStageVolume = RPCMethod<CSI.NodeStageVolumeRequest, CSI.NodeStageVolumeResponse>(
            service: "csi.v1.Node", name: "NodeStageVolume",
            clientStreaming: false, serverStreaming: false)
        package static let nodeUnstageVolume = RPCMethod<CSI.NodeUnstageVolumeRequest, CSI.NodeUnstageVolumeResponse>(
            service: "csi.v1.Node", name: "NodeUnstageVolume",
            clientStreaming: false, serverStreaming: false)
        package static let nodePublishVolume = RPCMethod<CSI.NodePublishVolumeRequest, CSI.NodePublishVolumeResponse>(
            service: "csi.v1.Node", name: "NodePublishVolume",
            clientStreaming: false, serverStreaming: false)
        package static let nodeUnpublishVolume = RPCMethod<CSI.NodeUnpublishVolumeRequest, CSI.NodeUnpublishVolumeResponse>(
            service: "csi.v1.Node", name: "NodeUnpublishVolume",
            clientStreaming: false, serverStreaming: false)
        package static let nodeGetVolumeStats = RPCMethod<CSI.NodeGetVolumeStatsRequest, CSI.NodeGetVolumeStatsResponse>(
            service: "csi.v1.Node", name: "NodeGetVolumeStats",
            clientStreaming: false, serverStreaming: false)
        package static let nodeExpandVolume = RPCMethod<CSI.NodeExpandVolumeRequest, CSI.NodeExpandVolumeResponse>(
            service: "csi.v1.Node", name: "NodeExpandVolume",
            clientStreaming: false, serverStreaming: false)
        package static let nodeGetCapabilities = RPCMethod<CSI.NodeGetCapabilitiesRequest, CSI.NodeGetCapabilitiesResponse>(
            service: "csi.v1.Node", name: "NodeGetCapabilities",
            clientStreaming: false, serverStreaming: false)
        package static let nodeGetInfo = RPCMethod<CSI.NodeGetInfoRequest, CSI.NodeGetInfoResponse>(
            service: "csi.v1.Node", name: "NodeGetInfo",
            clientStreaming: false, serverStreaming: false)
    }

    /// The methods of csi.v1.Identity.
    package enum IdentityService {
        package static let getPluginInfo = RPCMethod<CSI.GetPluginInfoRequest, CSI.GetPluginInfoResponse>(
            service: "csi.v1.Identity", name: "GetPluginInfo",
            clientStreaming: false, serverStreaming: false)
        package static let getPluginCapabilities = RPCMethod<CSI.GetPluginCapabilitiesRequest, CSI.GetPluginCapabilitiesResponse>(
            service: "csi.v1.Identity", name: "GetPluginCapabilities",
            clientStreaming: false, serverStreaming: false)
        package static let probe = RPCMethod<CSI.ProbeRequest, CSI.ProbeResponse>(
            service: "csi.v1.Identity", name: "Probe",
            clientStreaming: false, serverStreaming: false)
    }

    /// The methods of csi.v1.Controller.
    package enum ControllerService {
        package static let createVolume = RPCMethod<CSI.CreateVolumeRequest, CSI.CreateVolumeResponse>(
            service: "csi.v1.Controller", name: "CreateVolume",
            clientStreaming: false, serverStreaming: false)
        package static let deleteVolume = RPCMethod<CSI.DeleteVolumeRequest, CSI.DeleteVolumeResponse>(
            service: "csi.v1.Controller", name: "DeleteVolume",
            clientStreaming: false, serverStreaming: false)
        package static let validateVolumeCapabilities = RPCMethod<CSI.ValidateVolumeCapabilitiesRequest, CSI.ValidateVolumeCapabilitiesResponse>(
            service: "csi.v1.Controller", name: "ValidateVolumeCapabilities",
            clientStreaming: false, serverStreaming: false)
        package static let controllerGetCapabilities = RPCMethod<CSI.ControllerGetCapabilitiesRequest, CSI.ControllerGetCapabilitiesResponse>(
            service: "csi.v1.Controller", name: "ControllerGetCapabilities",
            clientStreaming: false, serverStreaming: false)
        package static let createSnapshot = RPCMethod<CSI.CreateSnapshotRequest, CSI.CreateSnapshotResponse>(
            service: "csi.v1.Controller", name: "CreateSnapshot",
            clientStreaming: false, serverStreaming: false)
        package static let deleteSnapshot = RPCMethod<CSI.DeleteSnapshotRequest, CSI.DeleteSnapshotResponse>(
            service: "csi.v1.Controller", name: "DeleteSnapshot",
            clientStreaming: false, serverStreaming: false)
        package static let controllerExpandVolume = RPCMethod<CSI.ControllerExpandVolumeRequest, CSI.ControllerExpandVolumeResponse>(
            service: "csi.v1.Controller", name: "ControllerExpandVolume",
            clientStreaming: false, serverStreaming: false)
    }

}
