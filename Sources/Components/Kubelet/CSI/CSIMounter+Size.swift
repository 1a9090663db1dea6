internal import Linux

/// Volume size and usage.
extension CSIMounter {
    /// Returns a volume's usage, if its driver reports it.
    /// - Parameters:
    ///   - place: the volume's mount path.
    ///   - directory: the pod's directory.
    func usage(at place: String, ofPod directory: String) async -> FileSystemUsage? {
        guard let (record, driver) = await self.mounted(at: place, ofPod: directory), driver.can(.getVolumeStats) else {
            return nil
        }
        let request = CSI.NodeGetVolumeStatsRequest {
            $0.volumeId = record.handle
            $0.volumePath = place
            $0.stagingTargetPath = record.staging
        }
        guard let usage = try? await driver.client.usage(request) else { return nil }
        let bytes = usage.first { $0.unit == .bytes }
        let files = usage.first { $0.unit == .inodes }
        guard let bytes else { return nil }
        return FileSystemUsage(
            type: 0,
            capacityBytes: UInt64(clamping: bytes.total),
            availableBytes: UInt64(clamping: bytes.available),
            usedBytes: UInt64(clamping: bytes.used),
            inodes: UInt64(clamping: files?.total ?? 0),
            inodesFree: UInt64(clamping: files?.available ?? 0)
        )
    }

    /// True if the volume's driver supports node expansion.
    func canExpand(at place: String, ofPod directory: String) async -> Bool {
        await self.mounted(at: place, ofPod: directory)?.driver.can(.expandVolume) ?? false
    }

    /// Completes the expansion of a mounted volume on the node.
    /// - Parameter bytes: the required size.
    func expand(_ volume: CSIVolume, at place: String, ofPod directory: String, toBytes bytes: Int64) async throws {
        guard let (record, driver) = await self.mounted(at: place, ofPod: directory) else { return }
        let secrets = try await self.secrets(volume.expandSecret, for: "Expand")
        try await self.lock.with(record.lockKey) {
            try await driver.client.expand(
                CSI.NodeExpandVolumeRequest {
                    $0.volumeId = record.handle
                    $0.volumePath = place
                    $0.stagingTargetPath = record.staging
                    $0.capacityRange = CSI.CapacityRange { $0.requiredBytes = bytes }
                    $0.volumeCapability = volume.capability(of: driver, group: nil)
                    $0.secrets = secrets
                }
            )
        }
    }

    /// Returns the record and driver of the volume at `place`; nil if it is not a CSI volume or its driver is gone.
    private func mounted(
        at place: String,
        ofPod directory: String
    ) async -> (record: CSIRecord, driver: CSIDrivers.Driver)? {
        let found = try? await FileThreads.run { try CSIRecord.find(at: place, ofPod: directory) }
        guard let record = found.flatMap(\.self), let driver = try? self.drivers.driver(record.driver) else {
            return nil
        }
        return (record, driver)
    }
}
