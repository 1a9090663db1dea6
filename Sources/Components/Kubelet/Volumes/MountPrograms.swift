internal import Core
internal import Linux

/// The host's programs that mount, probe, check and format file systems.
struct MountPrograms: Sendable {
    /// The time that `mount` gets. `mount.nfs` by default gives up by itself after two or three minutes.
    private static let mountSecondsMax = 300
    /// The exit status of `blkid` for a device without any signature that it knows.
    private static let nothingFound: Int32 = 2
    /// The exit status of `fsck` for errors that it has left uncorrected.
    private static let uncorrected: Int32 = 4
    /// The file systems that are made of their device. Others ignore it, and would show a pod a part of the node.
    private static let diskTypes = [
        "ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "bcachefs", "gfs2", "ocfs2", "vfat", "exfat", "ntfs", "ntfs3",
        "iso9660", "udf", "squashfs", "erofs",
    ]

    let pod: BlockingWork.Pod
    let clock: any WallClock
    /// Returns false once the pod no longer needs its volumes, which ends a `mount` that waits for its server.
    var isWanted: @Sendable () -> Bool = { true }

    /// Finds a program. It runs on the threads of the calling pod, which counts as stuck while the program hangs.
    /// - Throws: an error that names the package to install.
    static func program(_ name: String) throws(OperationError) -> Program {
        guard var program = Program(name) else { throw OperationError(Self.absence(of: name)) }
        program.runner = { try await FileThreads.run($0) }
        return program
    }

    private static func absence(of name: String) -> String {
        "\(name) is not installed on this node: \(MissingProgram(name).remedy)"
    }

    /// Runs mount(8), which calls the file system's helper if it has one.
    /// - Parameter type: empty for a bind mount.
    func mount(_ source: String, at target: String, type: String, options: [String]) async throws {
        guard !source.hasPrefix("-") else { throw OperationError("\"\(source)\" must not begin with a hyphen") }
        let program = try Self.program("mount")
        var words: [String] = type.isEmpty ? [] : ["-t", type]
        if !options.isEmpty { words += ["-o", options.joined(separator: ",")] }
        let arguments = words + [source, target]
        func failure(_ cause: String, output: String) -> OperationError {
            var lines = [
                "mount failed: \(cause)", "Mounting command: mount",
                "Mounting arguments: \(arguments.joined(separator: " "))", "Output: \(output)",
            ]
            let helper = "mount.\(type)"
            lines.append(type == "nfs" && Program(helper) == nil ? Self.absence(of: helper) : "")
            return OperationError(lines.joined(separator: "\n"))
        }
        do {
            // `follow` ends the helper too, which would otherwise go on trying.
            let outcome: Void? = try await self.clock.run(while: self.isWanted, secondsMax: Self.mountSecondsMax) {
                try await program.follow(arguments) { _ in }
            }
            if outcome != nil { return }
        } catch let error as ProgramError {
            throw failure("exit status \(error.status)", output: error.errorOutput)
        }
        throw failure(self.isWanted() ? "no result after \(Self.mountSecondsMax)s" : "the pod has ended", output: "")
    }

    /// Unmounts a disk. This fails while it is in use, so success means that all of its data are written.
    func unmount(_ target: String) async throws { try await Self.program("umount").run([target]) }

    // MARK: Disks

    /// Mounts a disk. A blank one is formatted first, and any other is checked, unless the mount is read-only. These
    /// two steps run to their end even if the pod is deleted, or the disk would be taken away in the middle of them.
    /// - Parameter type: empty for ext4.
    func mount(disk device: String, at target: String, type: String, options: [String]) async throws {
        let type = type.isEmpty ? "ext4" : type
        let isReadOnly = options.contains("ro")
        guard Self.diskTypes.contains(type) else {
            let known = Self.diskTypes.joined(separator: ", ")
            throw OperationError("fsType \"\(type)\" is not supported for disks; use one of \(known)")
        }
        if try await Self.isBlank(device) {
            guard !isReadOnly else {
                throw OperationError(
                    "cannot mount unformatted disk \(device) as we are manipulating it in read-only mode"
                )
            }
            try await BlockingWork.perform("format a disk", for: self.pod) { try await Self.format(device, as: type) }
        } else if !isReadOnly {
            try await BlockingWork.perform("check a disk", for: self.pod) { try await Self.repair(device) }
        }
        try await self.mount(device, at: target, type: type, options: options + ["defaults"])
    }

    /// Grows a mounted file system to the size of its disk. For a directory it does nothing.
    /// - Parameter type: empty for ext4.
    static func growFileSystem(on device: String, type: String, mountedAt place: String) async throws {
        guard try await FileThreads.run({ DeviceNode(path: device)?.isBlock == true }) else { return }
        switch type {
        case "", "ext3", "ext4": try await Self.program("resize2fs").run([Files.absolute(device)])
        case "xfs": try await Self.program("xfs_growfs").run(["-d", place])
        case "btrfs": try await Self.program("btrfs").run(["filesystem", "resize", "max", place])
        default: throw OperationError("a file system of the type \(type) cannot be grown: only ext4, XFS and Btrfs can")
        }
    }

    /// True if the disk has no file system, partition table, or other signature that `blkid` knows.
    private static func isBlank(_ device: String) async throws -> Bool {
        do {
            // `blkid` gives the same answer for a disk that it cannot read as for a blank one.
            try await FileThreads.run {
                let disk = try Descriptor(path: device, .readOnly)
                var start = [UInt8](repeating: 0, count: 128 << 10)
                _ = try start.withUnsafeMutableBytes { try disk.read(into: $0) }
            }
            let report = try await Self.program("blkid").output([
                "-p", "-s", "TYPE", "-s", "PTTYPE", "-o", "export", device,
            ])
            return !report.split(separator: "\n").contains { $0.hasPrefix("TYPE=") || $0.hasPrefix("PTTYPE=") }
        } catch let error as ProgramError where error.status == Self.nothingFound && error.errorOutput.isEmpty {
            return true
        } catch {
            throw OperationError("failed to get disk format of disk \(device): \(error)")
        }
    }

    private static func format(_ device: String, as type: String) async throws {
        // No blocks are reserved for root, because the disk holds nothing of the system's.
        let flags = ["ext3": ["-F", "-m0"], "ext4": ["-F", "-m0"], "xfs": ["-f"]][type] ?? []
        do {
            try await Self.program("mkfs.\(type)").run(flags + [device])
        } catch {
            throw OperationError("format of disk \"\(device)\" failed: type:(\"\(type)\") errcode:(\(error))")
        }
    }

    /// Makes the repairs that are safe. If there is no checker for the file system, the mount decides.
    private static func repair(_ device: String) async throws {
        guard let program = try? Self.program("fsck") else { return }
        let outcome = try await program.outcome(["-a", device], outputBytesMax: 16 << 20)
        guard outcome.status == Self.uncorrected else { return }
        let report = String(decoding: (outcome.output + outcome.errors).suffix(1024), as: UTF8.self)
        throw OperationError("'fsck' found errors on device \(device) but could not correct them: \(report)")
    }
}
