internal import Glibc

/// The disk usage of a directory tree.
package struct DirectoryUsage: Hashable, Sendable {
    /// The bytes in allocated blocks, so the holes of a sparse file do not count.
    package var bytes: Int64 = 0
    /// The number of files of every type. A file with several hard links counts once.
    package var inodes: Int64 = 0

    /// No usage.
    package init() {}

    /// The maximum number of directories open at once.
    private static let openMax = 64
    /// The maximum number of files with several links that are remembered. Further ones count by a share of their size.
    private static let linkedMax = 1 << 20

    /// A directory whose parts are being measured.
    private struct Level {
        /// The open directory; nil if too many are open. It is then reopened as `..` of its child.
        var directory: Descriptor?
        var inode: UInt64
        /// Directories in it that are still to be measured.
        var rest: [FileName] = []
    }

    /// Measures a tree of any depth without following links or crossing mount points. Blocks. Files that vanish
    /// meanwhile do not count, and a missing path has no usage.
    package static func of(_ path: String) -> DirectoryUsage {
        var usage = DirectoryUsage()
        guard let root = try? Descriptor(path: path, [.readOnly, .directory, .noFollow]),
            let device = Files.identity(of: root)?.device
        else { return usage }
        var here = root
        var linked: Set<UInt64> = []
        var levels = [usage.add(root, device: device, isKept: true, linked: &linked)]
        while let last = levels.indices.last {
            if let name = levels[last].rest.popLast() {
                guard let inner = try? Descriptor(in: here, name: name, [.readOnly, .directory, .noFollow]) else {
                    continue
                }
                here = inner
                levels.append(usage.add(inner, device: device, isKept: levels.count < Self.openMax, linked: &linked))
                continue
            }
            levels.removeLast()
            // If a directory was moved meanwhile, `..` leads elsewhere: skip the levels up to the next open one.
            while let above = levels.last {
                if let directory = above.directory ?? Self.parent(of: here, inode: above.inode) {
                    here = directory
                    break
                }
                levels.removeLast()
            }
        }
        return usage
    }

    /// Measures a single file, or a directory without its contents. Blocks. A missing path has no usage.
    package static func ofEntry(_ path: String) -> DirectoryUsage {
        var usage = DirectoryUsage()
        var status = stat()
        guard lstat(path, &status) == 0 else { return usage }
        usage.bytes = Int64(status.st_blocks) * 512
        usage.inodes = 1
        return usage
    }

    private static func parent(of directory: Descriptor, inode: UInt64) -> Descriptor? {
        let parent = try? Descriptor(in: directory, name: "..", [.readOnly, .directory])
        return parent.flatMap { Files.identity(of: $0)?.inode == inode ? $0 : nil }
    }

    /// Counts the direct entries of a directory and returns the level that lists its subdirectories.
    /// - Parameter linked: the inodes of the files with several links that have been counted.
    private mutating func add(_ directory: Descriptor, device: UInt64, isKept: Bool, linked: inout Set<UInt64>)
        -> Level
    {
        var level = Level(directory: isKept ? directory : nil, inode: Files.identity(of: directory)?.inode ?? 0)
        for name in (try? FileName.all(in: directory)) ?? [] {
            var status = stat()
            guard fstatat(directory.number, name.bytes, &status, AT_SYMLINK_NOFOLLOW) == 0,
                UInt64(status.st_dev) == device
            else { continue }
            var bytes = Int64(status.st_blocks) * 512
            if status.st_mode & S_IFMT == S_IFDIR {
                level.rest.append(name)
            } else if status.st_nlink > 1 {
                guard !linked.contains(UInt64(status.st_ino)) else { continue }
                if linked.count < Self.linkedMax {
                    linked.insert(UInt64(status.st_ino))
                } else {
                    bytes /= Int64(status.st_nlink)
                }
            }
            self.bytes += bytes
            self.inodes += 1
        }
        return level
    }
}
