internal import Glibc
internal import KubernetesAPI
internal import Linux

/// Applies an `fsGroup` to a volume's files, so that the group may read and write them all. Blocking.
struct VolumeOwnership: Sendable {
    /// The occasions on which the files are changed.
    enum Policy: Sendable {
        case always
        /// The volume's root lacks the group or its permissions (`OnRootMismatch`).
        case onRootMismatch
        /// The volume has not been given to the group before. Modes that pods have set since then stay.
        case once
    }

    /// The result of `apply`. None keeps the pod from starting.
    enum Outcome: Hashable, Sendable {
        case done
        /// The first error of a file system that does not let root change some files, as a NAS may.
        case refused(SyscallError)
        /// Another pod uses the volume, which has another group.
        case inUse(wanted: UInt32, found: UInt32)
    }

    let group: UInt32
    let policy: Policy

    /// - Parameter isInUse: true if another pod has the volume, whose files must then stay as they are.
    @discardableResult func apply(to path: String, isInUse: Bool = false) throws(SyscallError) -> Outcome {
        let root = try Descriptor(path: path, Self.flags)
        let status = try root.status()
        if isInUse { return status.st_gid == self.group ? .done : .inUse(wanted: self.group, found: status.st_gid) }
        guard self.isDue(forRoot: status) else { return .done }
        var firstError: SyscallError?
        try self.walk(root, depth: 0, firstError: &firstError)
        return firstError.map(Outcome.refused) ?? .done
    }

    /// The flags that open a file without following a symlink, because pods may change the volume during the walk.
    private static let flags: OpenFlags = [.pathOnly, .noFollow]

    /// `AT_EMPTY_PATH`, which the Glibc module does not export. It makes a call act on the descriptor itself.
    private static let emptyPath: Int32 = 0x1000

    /// The depth limit. Each level holds a descriptor and a stack frame, and a pod can create any number of levels.
    private static let depthMax = 512

    /// Changes a directory after its content, so that a correct root means that the whole volume is correct.
    private func walk(_ place: Descriptor, depth: Int, firstError: inout SyscallError?) throws(SyscallError) {
        let status = try place.status()
        let kind = status.st_mode & S_IFMT
        for name in kind == S_IFDIR ? try FileName.all(in: place) : [] {
            guard depth < Self.depthMax else {
                let object = "a directory that is more than \(Self.depthMax) deep"
                throw SyscallError(call: "apply fsGroup to", object: object, errno: ENAMETOOLONG)
            }
            do {
                try self.walk(Descriptor(in: place, name: name, Self.flags), depth: depth + 1, firstError: &firstError)
            } catch {
                // Another pod may have deleted it meanwhile.
                guard error.errno == ENOENT else { throw error }
            }
        }
        let path = place.procPath
        if fchownat(place.number, "", status.st_uid, self.group, Self.emptyPath) != 0 {
            let errno = Glibc.errno
            firstError = firstError ?? SyscallError(call: "fchownat", object: place.path ?? "", errno: errno)
        }
        if kind != S_IFLNK, chmod(path, Self.mode(status.st_mode)) != 0 {
            let errno = Glibc.errno
            firstError = firstError ?? SyscallError(call: "chmod", object: place.path ?? "", errno: errno)
        }
    }

    private static func mode(_ mode: mode_t) -> mode_t {
        (mode & 0o7777) | 0o660 | (mode & S_IFMT == S_IFDIR ? 0o2110 : 0)
    }

    private func isDue(forRoot status: stat) -> Bool {
        guard status.st_gid == self.group else { return true }
        switch self.policy {
        case .always: return true
        case .onRootMismatch: return Self.mode(status.st_mode) != status.st_mode & 0o7777
        // A new volume has the group 0 without having been given to it.
        case .once: return self.group == 0 && status.st_mode & S_ISGID == 0
        }
    }
}

extension VolumeOwnership {
    /// Returns nil for a pod without an `fsGroup`.
    /// - Parameter fallback: the policy for a pod without an `fsGroupChangePolicy`.
    init?(of pod: CoreV1.Pod, fallback: Policy = .always) {
        guard let group = pod.spec.securityContext?.fsGroup else { return nil }
        let stated = pod.spec.securityContext?.fsGroupChangePolicy
        let policy: Policy = stated == nil ? fallback : stated == .onRootMismatch ? .onRootMismatch : .always
        self.init(group: UInt32(clamping: group), policy: policy)
    }
}
