internal import Linux
internal import RPC
internal import VolumeCopies

/// CSI's Node service. Nothing is staged: a pod's directory is bound to the volume's.
extension LocalVolumeDriver {
    func serveNode(on router: GRPCRouter) {
        typealias Service = CSI.NodeService
        router.register(Service.nodeGetInfo) { _, _ in
            CSI.NodeGetInfoResponse {
                $0.nodeId = self.configuration.nodeName
                $0.accessibleTopology = self.topology
            }
        }
        router.register(Service.nodeGetCapabilities) { _, _ in
            CSI.NodeGetCapabilitiesResponse {
                $0.capabilities = [
                    CSI.NodeServiceCapability { $0.rpc.type = .getVolumeStats },
                    CSI.NodeServiceCapability { $0.rpc.type = .singleNodeMultiWriter },
                ]
            }
        }
        router.register(Service.nodePublishVolume) { request, _ in
            let item = try self.item(.volume, request.volumeId)
            let target = try Self.path(request.targetPath)
            let flags = try request.volumeCapability.mountFlags().union(request.readonly ? .readOnly : [])
            let generation = VolumeBinding.generation(in: request.volumeContext)
            try await self.operations.run(reading: item) {
                try self.store.publish(item, generation: generation, at: target, flags: flags)
            }
            self.refusedDeletions.remove(item.id)
            return CSI.NodePublishVolumeResponse()
        }
        router.register(Service.nodeUnpublishVolume) { request, _ in
            let target = try Self.path(request.targetPath)
            try await self.operations.run { try self.store.unpublish(at: target) }
            return CSI.NodeUnpublishVolumeResponse()
        }
        router.register(Service.nodeGetVolumeStats) { request, _ in try await self.usage(request) }
    }

    /// Returns a volume's usage: that of its project quota if it has one, and otherwise that of its disk.
    private func usage(_ request: CSI.NodeGetVolumeStatsRequest) async throws -> CSI.NodeGetVolumeStatsResponse {
        let item = try self.item(.volume, request.volumeId)
        let disk = try await self.operations.run {
            _ = try item.requiredRecord()
            return try self.store.system.usage(ofFileSystemAt: item.data)
        }
        let rows: [(CSI.VolumeUsage.Unit, UInt64, UInt64, UInt64)] = [
            (.bytes, disk.capacityBytes, disk.availableBytes, disk.usedBytes),
            (.inodes, disk.inodes, disk.inodesFree, disk.inodes - min(disk.inodesFree, disk.inodes)),
        ]
        return CSI.NodeGetVolumeStatsResponse {
            $0.usage = rows.map { unit, total, available, used in
                CSI.VolumeUsage {
                    $0.unit = unit
                    $0.total = Int64(clamping: total)
                    $0.available = Int64(clamping: available)
                    $0.used = Int64(clamping: used)
                }
            }
        }
    }

    private static func path(_ text: String) throws -> String {
        guard text.hasPrefix("/") else { throw GRPCStatus(.invalidArgument, "target path \"\(text)\" is not absolute") }
        return text
    }
}

extension CSI.VolumeCapability {
    /// Returns the flags of the bind mount, and throws for a capability that a directory cannot have. All access modes
    /// are supported, because the volume's topology brings all its pods to one node.
    func mountFlags() throws(GRPCStatus) -> MountFlags {
        guard self.hasMount else {
            throw GRPCStatus(.invalidArgument, "volumes are directories: volumeMode Block is not supported")
        }
        let possible: MountFlags = [
            .readOnly, .noSetUserID, .noDevices, .noExecution, .noAccessTime, .relativeAccessTime,
        ]
        let options = self.mount.mountFlags
        for option in options where !(MountFlags.option(option)?.adding.isSubset(of: possible) ?? false) {
            throw GRPCStatus(.invalidArgument, "mount option \"\(option)\" is not supported")
        }
        return Mount(source: "", target: "", type: "", options: options).flags
    }
}
