internal import Core
internal import KubernetesAPI
internal import Linux

/// iSCSI volumes. Their disks are mounted as those of local volumes are.
extension HostMounter {
    private static let plugin = "iscsi"
    /// The time that the kernel and udev get to make a device.
    private static let deviceSecondsMax = 30

    /// - Parameters:
    ///   - hold: keeps a PersistentVolume from being detached, once it is recorded.
    ///   - chap: fetches the data of the volume's Secret.
    func mount(
        _ source: CoreV1.ISCSIVolumeSource,
        _ volume: HostVolume,
        hold: () async throws -> Void,
        chap: () async throws -> [String: [UInt8]]
    ) async throws -> (MountedVolume, VolumeOwnership.Outcome) {
        let disk = try ISCSIDisk(source, named: volume.name)
        let target = self.paths.volume(volume.name, plugin: Self.plugin)
        let shared = disk.mountPath(below: self.root)
        return try await self.lock.with(disk.session.lockKey) {
            // Nothing is ever mounted there for a block volume.
            if try await !self.isMounted(target) {
                try await FileThreads.run { try disk.record(for: volume, in: self.paths) }
                if volume.isPersistent { try await hold() }
                let device = try await self.attach(disk, source, chap: chap)
                guard !volume.isBlock else { return (MountedVolume(path: device.path), .done) }
                try await self.makeMountPoint(target)
                do {
                    try await self.mount(device, at: shared, type: source.fsType, volume)
                } catch {
                    throw MountStepError(.device, "\(error)")
                }
                try await self.bind(shared, at: target, volume)
            }
            return (MountedVolume(path: target, isMountPoint: true), try await self.giveToGroup(target, volume))
        }
    }

    private func attach(
        _ disk: ISCSIDisk,
        _ source: CoreV1.ISCSIVolumeSource,
        chap: () async throws -> [String: [UInt8]]
    ) async throws -> DeviceNode {
        if let device = try await FileThreads.run({ DeviceNode(path: disk.device) }) { return device }
        do {
            let secret = source.chapAuthSession ? try await chap() : nil
            try await ISCSIInitiator(session: disk.session).logIn(as: source.initiatorName, chap: secret)
        } catch {
            throw MountStepError(.attachment, "iscsi: failed to attach disk: \(error)")
        }
        for _ in 0..<Self.deviceSecondsMax * 4 where self.programs.isWanted() {
            if let device = try await FileThreads.run({ DeviceNode(path: disk.device) }) { return device }
            try await self.context.clock.sleep(for: .milliseconds(250))
        }
        let text = "Timed out waiting for device at path \(disk.device) after \(Self.deviceSecondsMax)s"
        throw MountStepError(.attachment, text)
    }

    /// Unmounts the pod's iSCSI volumes, and gives up the disks and sessions that nobody else uses.
    func unmountISCSI() async throws {
        let disks = try await FileThreads.run { try ISCSIDisk.recorded(in: self.paths) }
        try await disks.tryEach { name, disk in
            try await self.lock.with(disk.session.lockKey) {
                let others = try await FileThreads.run { () throws -> [ISCSIDisk] in
                    try self.context.system.unmount(self.paths.volume(name, plugin: Self.plugin))
                    let own = try ISCSIDisk.recorded(in: self.paths).filter { $0.key != name }.map(\.value)
                    return try own + self.otherPods().flatMap { try ISCSIDisk.recorded(in: $0).values }
                }
                if !others.contains(disk) { try await self.unmount(disk: disk.mountPath(below: self.root)) }
                if !others.contains(where: { $0.device == disk.device }) { try await Self.removeDevice(of: disk) }
                if !others.contains(where: { $0.session == disk.session }) {
                    try await ISCSIInitiator(session: disk.session).logOut()
                }
                // The record is removed last, so that a failure is retried.
                try await FileThreads.run { try Files.remove("\(ISCSIDisk.records(ofPod: self.paths.root))/\(name)") }
            }
        }
    }

    /// Has the kernel forget a logical unit, whose number the target may give to another disk.
    private static func removeDevice(of disk: ISCSIDisk) async throws {
        try await FileThreads.run {
            guard let device = DeviceNode(path: disk.device) else { return }
            let control = "/sys/dev/block/\(device.major):\(device.minor)/device/delete"
            if Files.exists(control) { try Files.write(Array("1".utf8), to: control) }
        }
    }
}
