internal import CLinux
internal import Glibc

/// Builds a directory tree from entries of a foreign archive, without ever leaving its root.
///
/// Every parent directory is opened with `RESOLVE_IN_ROOT`, and its last component is never followed, so neither `..`,
/// an absolute link nor a link that an earlier entry planted leads outside. Not for several threads at once.
package struct TreeWriter {
    /// An entry's file metadata.
    package struct Attributes: Sendable {
        /// Permission, set-id and sticky bits.
        package var mode: UInt32
        package var user: UInt32
        package var group: UInt32
        package var modified: (seconds: Int, nanoseconds: Int)
        /// Extended attributes by full name.
        package var extended: [(name: String, value: [UInt8])]

        package init(
            mode: UInt32,
            user: UInt32 = 0,
            group: UInt32 = 0,
            modified: (seconds: Int, nanoseconds: Int) = (0, 0),
            extended: [(name: String, value: [UInt8])] = []
        ) {
            self.mode = mode
            self.user = user
            self.group = group
            self.modified = modified
            self.extended = extended
        }
    }

    private let root: Descriptor
    private var lastParent: (path: String, directory: Descriptor)?
    /// Filling a directory changes its time, so times of directories are set at the end.
    private var directoryTimes: [(path: String, modified: (seconds: Int, nanoseconds: Int))] = []
    /// The directories that were created implicitly as parents, and that have had no entry of their own.
    package private(set) var undescribed: TextSet = []

    /// Writes below an existing directory.
    package init(root path: String) throws(SyscallError) {
        self.root = try Descriptor(path: path, [.directory])
    }

    /// Creates a directory. An existing one keeps its content and gets the attributes. The root is left unchanged.
    package mutating func directory(_ path: String, _ attributes: Attributes) throws(SyscallError) {
        guard let (parent, name) = try self.place(path) else { return }
        try self.apply(attributes, to: try self.makeDirectory(name, in: parent, path).directory)
        self.undescribed.remove(Self.parts(path).joined(separator: "/"))
        self.directoryTimes.append((path, attributes.modified))
    }

    /// Creates an empty file and opens it for writing. `finish` sets its attributes.
    package mutating func file(_ path: String) throws(SyscallError) -> Descriptor {
        guard let (parent, name) = try self.place(path) else {
            throw SyscallError(call: "openat", object: path, errno: EISDIR)
        }
        let flags: OpenFlags = [.writeOnly, .create, .exclusive, .noFollow]
        do throws(SyscallError) {
            return try Descriptor(in: parent, name: name, flags)
        } catch {
            guard error.isExisting else { throw error }
        }
        try Files.removeTree(named: name, in: parent)
        return try Descriptor(in: parent, name: name, flags)
    }

    /// Sets the attributes of a written file.
    package func finish(_ file: Descriptor, _ attributes: Attributes) throws(SyscallError) {
        try self.apply(attributes, to: file)
        let times = Self.times(attributes.modified)
        guard futimens(file.number, times) == 0 else { throw Self.error("futimens", "") }
    }

    /// Creates a symbolic link. The target is not checked.
    package mutating func symbolicLink(
        _ path: String,
        to target: String,
        _ attributes: Attributes
    ) throws(SyscallError) {
        guard let (parent, name) = try self.place(path) else { return }
        try Files.removeTree(named: name, in: parent)
        guard symlinkat(target, parent.number, name) == 0 else { throw Self.error("symlinkat", path) }
        try self.apply(attributes, toName: name, in: parent, path, changesMode: false)
    }

    /// Creates a hard link to a file that an earlier entry made.
    package mutating func hardLink(_ path: String, to target: String) throws(SyscallError) {
        guard let (parent, name) = try self.place(path) else { return }
        guard let (targetParent, targetName) = try self.place(target, creates: false) else {
            throw SyscallError(call: "linkat", object: target, errno: EPERM)
        }
        try Files.removeTree(named: name, in: parent)
        guard linkat(targetParent.number, targetName, parent.number, name, 0) == 0 else {
            throw Self.error("linkat", target)
        }
    }

    /// Creates a device, named pipe or socket; `mode` includes the file type.
    package mutating func node(
        _ path: String,
        mode: UInt32,
        device: (major: UInt32, minor: UInt32),
        _ attributes: Attributes
    ) throws(SyscallError) {
        guard let (parent, name) = try self.place(path) else { return }
        try Files.removeTree(named: name, in: parent)
        let result = martlet_make_node(parent.number, name, mode, device.major, device.minor)
        // No device can be made in a user namespace. containerd leaves them out, too.
        if result == -EPERM, UserNamespace.current != nil { return }
        try checked(result, call: "mknodat", object: path)
        try self.apply(attributes, toName: name, in: parent, path, changesMode: true)
    }

    /// Creates an overlayfs whiteout (character device 0:0), which hides a name of the lower layers. An entry with that
    /// name in this tree is kept.
    package mutating func whiteout(_ path: String) throws(SyscallError) {
        guard let (parent, name) = try self.place(path) else { return }
        let result = martlet_make_node(parent.number, name, S_IFCHR, 0, 0)
        guard result == -EEXIST else {
            try checked(result, call: "mknodat", object: path)
            return
        }
        // An existing directory must become opaque, or the lower layers would show through it.
        guard let directory = try? Descriptor(in: parent, name: name, [.directory, .noFollow]) else { return }
        try self.makeOpaque(directory, path)
    }

    /// Marks a directory as opaque, so that overlayfs shows nothing of the lower layers in it.
    package mutating func opaque(_ path: String) throws(SyscallError) {
        try self.makeOpaque(try self.open(Self.parts(path).joined(separator: "/")), path)
    }

    private func makeOpaque(_ directory: Descriptor, _ path: String) throws(SyscallError) {
        try checked(
            martlet_set_attribute(directory.number, UserNamespace.overlayAttributePrefix + "opaque", "y", 1),
            call: "fsetxattr",
            object: path
        )
    }

    /// Sets the times of directories, and makes everything durable.
    package mutating func finishAll() throws(SyscallError) {
        for (path, modified) in self.directoryTimes {
            // A later entry may have put something else there.
            guard let directory = try? Descriptor(inRoot: self.root, path: path, [.directory, .noFollow]) else {
                continue
            }
            let times = Self.times(modified)
            guard futimens(directory.number, times) == 0 else { throw Self.error("futimens", path) }
        }
        try self.root.syncFileSystem()
    }

    // MARK: places

    /// The parent directory, opened, and the last component; nil for the root itself.
    private mutating func place(
        _ path: String,
        creates: Bool = true
    ) throws(SyscallError) -> (Descriptor, String)? {
        let parts = Self.parts(path)
        guard !parts.contains("..") else { throw SyscallError(call: "openat2", object: path, errno: EXDEV) }
        guard let name = parts.last else { return nil }
        let parent = parts.dropLast().joined(separator: "/")
        if let last = self.lastParent, last.path == parent { return (last.directory, String(name)) }
        let directory = creates ? try self.open(parent) : try self.existing(parent)
        self.lastParent = (parent, directory)
        return (directory, String(name))
    }

    private static func parts(_ path: String) -> [Substring] { path.split(separator: "/").filter { $0 != "." } }

    private func existing(_ path: String) throws(SyscallError) -> Descriptor {
        path.isEmpty ? self.root : try Descriptor(inRoot: self.root, path: path, [.directory])
    }

    /// The limit for links that lead to further links, the same as the kernel's.
    private static let linksMax = 40

    /// Opens a directory, making what is missing. That includes the target of a link on the way.
    private mutating func open(_ path: String, afterLinks links: Int = 0) throws(SyscallError) -> Descriptor {
        if let directory = try self.present(path) { return directory }
        guard links < Self.linksMax else { throw SyscallError(call: "openat2", object: path, errno: ELOOP) }
        var directory = self.root
        var parent = ""
        for name in Self.parts(path).map(String.init) {
            let place = parent.isEmpty ? name : "\(parent)/\(name)"
            // A `..` is always found here, by the only lookup that knows where it has to stop.
            if let found = try name == ".." ? self.existing(place) : self.present(place) {
                directory = found
            } else if let target = Files.linkTarget("\(directory.procPath)/\(name)") {
                directory = try self.open(target.hasPrefix("/") ? target : "\(parent)/\(target)", afterLinks: links + 1)
            } else {
                let made = try self.makeDirectory(name, in: directory, place)
                try self.apply(Attributes(mode: 0o755), to: made.directory)
                if !made.replacesDeletion { self.undescribed.insert(place) }
                directory = made.directory
            }
            parent = place
        }
        return directory
    }

    /// Opens a directory; nil if there is nothing or another file type.
    private func present(_ path: String) throws(SyscallError) -> Descriptor? {
        do throws(SyscallError) {
            return try self.existing(path)
        } catch {
            guard error.isNotFound || error.errno == ENOTDIR else { throw error }
            return nil
        }
    }

    /// Opens a directory, creating it if necessary. A directory that replaces a whiteout is made opaque.
    private func makeDirectory(
        _ name: String,
        in parent: Descriptor,
        _ path: String
    ) throws(SyscallError) -> (directory: Descriptor, replacesDeletion: Bool) {
        var isDeletion = false
        if mkdirat(parent.number, name, 0o700) != 0 {
            guard Glibc.errno == EEXIST else { throw Self.error("mkdirat", path) }
            if let directory = try? Descriptor(in: parent, name: name, [.directory, .noFollow]) {
                return (directory, false)
            }
            // A file, a link or a whiteout is in the directory's place.
            var status = stat()
            isDeletion =
                fstatat(parent.number, name, &status, AT_SYMLINK_NOFOLLOW) == 0
                && status.st_mode & S_IFMT == S_IFCHR && status.st_rdev == 0
            try Files.removeTree(named: name, in: parent)
            guard mkdirat(parent.number, name, 0o700) == 0 else { throw Self.error("mkdirat", path) }
        }
        let directory = try Descriptor(in: parent, name: name, [.directory, .noFollow])
        if isDeletion { try self.makeOpaque(directory, path) }
        return (directory, isDeletion)
    }

    /// Copies mode, owner, time and extended attributes from the lower layers to implicitly created directories.
    /// - Parameters:
    ///   - directories: by their paths below the root.
    ///   - layers: other trees' roots, topmost first.
    package static func inherit(
        _ directories: TextSet,
        in root: String,
        from layers: [String]
    ) throws(SyscallError) {
        guard !directories.isEmpty, !layers.isEmpty else { return }
        let root = try Descriptor(path: root, [.directory])
        let layers = try layers.map { path throws(SyscallError) in try Descriptor(path: path, [.directory]) }
        for path in directories {
            // A later entry may have put something else there.
            guard let directory = try? Descriptor(inRoot: root, path: path, [.directory, .noFollow]),
                let original = try Self.topmost(path, in: layers)
            else { continue }
            let status = try FileStatus(of: original)
            guard fchown(directory.number, status.user, status.group) == 0 else { throw Self.error("fchown", path) }
            guard fchmod(directory.number, status.permissions) == 0 else { throw Self.error("fchmod", path) }
            let result = martlet_copy_attributes(
                original.number,
                directory.number,
                UserNamespace.overlayAttributePrefix
            )
            try checked(result, call: "fsetxattr", object: path)
            guard futimens(directory.number, Self.times((status.modifiedSeconds, 0))) == 0 else {
                throw Self.error("futimens", path)
            }
        }
    }

    /// Returns the directory that is visible at `path` in stacked layers; nil if there is nothing or another file type.
    private static func topmost(_ path: String, in layers: [Descriptor]) throws(SyscallError) -> Descriptor? {
        for layer in layers {
            do throws(SyscallError) {
                return try Descriptor(inRoot: layer, path: path, [.directory])
            } catch {
                guard !error.isNotFound else { continue }
                // This layer deleted or replaced the directory, so the lower layers do not count.
                guard error.errno == ENOTDIR || error.errno == ELOOP else { throw error }
                return nil
            }
        }
        return nil
    }

    // MARK: attributes

    private func apply(_ attributes: Attributes, to file: Descriptor) throws(SyscallError) {
        // In this order: a change of owner clears set-id bits and file capabilities.
        guard fchown(file.number, attributes.user, attributes.group) == 0 else {
            throw Self.error("fchown", "to \(attributes.user):\(attributes.group)")
        }
        guard fchmod(file.number, attributes.mode) == 0 else { throw Self.error("fchmod", "") }
        for (name, value) in attributes.extended {
            let result = martlet_set_attribute(file.number, name, value, value.count)
            let isUnsupported = result == -EOPNOTSUPP || result == -EPERM && UserNamespace.current != nil
            if !isUnsupported { try checked(result, call: "fsetxattr", object: name) }
        }
    }

    private func apply(
        _ attributes: Attributes,
        toName name: String,
        in parent: Descriptor,
        _ path: String,
        changesMode: Bool
    ) throws(SyscallError) {
        guard fchownat(parent.number, name, attributes.user, attributes.group, AT_SYMLINK_NOFOLLOW) == 0 else {
            throw Self.error("fchownat", path)
        }
        if changesMode, fchmodat(parent.number, name, attributes.mode, 0) != 0 { throw Self.error("fchmodat", path) }
        for (key, value) in attributes.extended {
            _ = martlet_set_link_attribute("\(parent.procPath)/\(name)", key, value, value.count)
        }
        let times = Self.times(attributes.modified)
        guard utimensat(parent.number, name, times, AT_SYMLINK_NOFOLLOW) == 0 else {
            throw Self.error("utimensat", path)
        }
    }

    private static func times(_ modified: (seconds: Int, nanoseconds: Int)) -> [timespec] {
        let time = timespec(tv_sec: modified.seconds, tv_nsec: modified.nanoseconds)
        return [time, time]
    }

    private static func error(_ call: String, _ object: String) -> SyscallError {
        SyscallError(call: call, object: object, errno: Glibc.errno)
    }
}
