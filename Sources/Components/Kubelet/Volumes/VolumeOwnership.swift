internal import Glibc
internal import Linux

/// Applies an `fsGroup` to a volume's files: the group may read them all and, unless read-only, write them. Blocking.
struct VolumeOwnership: Sendable {
    let group: UInt32
    let isReadOnly: Bool
    /// True to do nothing if the volume's root already has the right group and mode (`OnRootMismatch`).
    let onlyOnMismatch: Bool

    func apply(to path: String) throws(SyscallError) {
        let root = try Descriptor(path: path, Self.flags)
        if self.onlyOnMismatch, try self.isRight(root) { return }
        try self.walk(root, depth: 0)
    }

    /// The flags that open a file without following a symlink, because pods may change the volume during the walk.
    private static let flags: OpenFlags = [.pathOnly, .noFollow]

    /// `AT_EMPTY_PATH`, which the Glibc module does not export. It makes a call act on the descriptor itself.
    private static let emptyPath: Int32 = 0x1000

    /// The depth limit. Each level holds a descriptor and a stack frame, and a pod can create any number of levels.
    private static let depthMax = 512

    /// Changes a directory after its content, so that a correct root means that the whole volume is correct.
    private func walk(_ place: Descriptor, depth: Int) throws(SyscallError) {
        let status = try Self.status(place)
        let kind = status.st_mode & S_IFMT
        for name in kind == S_IFDIR ? try FileName.all(in: place) : [] {
            guard depth < Self.depthMax else {
                let object = "a directory that is more than \(Self.depthMax) deep"
                throw SyscallError(call: "apply fsGroup to", object: object, errno: ENAMETOOLONG)
            }
            do {
                try self.walk(Descriptor(in: place, name: name, Self.flags), depth: depth + 1)
            } catch {
                // Another pod may have deleted it meanwhile.
                guard error.errno == ENOENT else { throw error }
            }
        }
        guard fchownat(place.number, "", status.st_uid, self.group, Self.emptyPath) == 0 else {
            throw SyscallError(call: "fchownat", object: place.path ?? "", errno: Glibc.errno)
        }
        if kind != S_IFLNK { try Files.setMode("/proc/self/fd/\(place.number)", self.mode(status.st_mode)) }
    }

    private func mode(_ mode: mode_t) -> mode_t {
        let access: mode_t = self.isReadOnly ? 0o440 : 0o660
        let isDirectory = mode & S_IFMT == S_IFDIR
        return (mode & 0o7777) | access | (isDirectory ? 0o2110 : 0)
    }

    private func isRight(_ place: Descriptor) throws(SyscallError) -> Bool {
        let status = try Self.status(place)
        return status.st_gid == self.group && self.mode(status.st_mode) == status.st_mode & 0o7777
    }

    private static func status(_ place: Descriptor) throws(SyscallError) -> stat {
        var status = stat()
        guard fstat(place.number, &status) == 0 else {
            throw SyscallError(call: "fstat", object: place.path ?? "", errno: Glibc.errno)
        }
        return status
    }
}
