internal import CArchive

/// One entry's header.
package struct ArchiveEntry {
    /// The entry's file type.
    package enum Kind: Equatable {
        case file, directory, fifo, characterDevice, blockDevice, socket
        case symbolicLink(String)
        case hardLink(String)
    }

    package var path: String
    package var kind: Kind
    package var mode: UInt32
    package var user: UInt32
    package var group: UInt32
    package var size: Int64
    package var modified: (seconds: Int, nanoseconds: Int)
    package var device: (major: UInt32, minor: UInt32) = (0, 0)
    package var extended: [(name: String, value: [UInt8])] = []

    /// Creates an entry to be written.
    package init(
        path: String,
        kind: Kind,
        mode: UInt32,
        user: UInt32 = 0,
        group: UInt32 = 0,
        size: Int64 = 0,
        modified: (seconds: Int, nanoseconds: Int) = (0, 0)
    ) {
        self.path = path
        self.kind = kind
        self.mode = mode
        self.user = user
        self.group = group
        self.size = size
        self.modified = modified
    }

    init(_ pointer: OpaquePointer) throws(ArchiveError) {
        // A name that does not fit the locale is available only as UTF-8.
        guard let path = Self.text(archive_entry_pathname(pointer)) ?? Self.text(archive_entry_pathname_utf8(pointer))
        else { throw ArchiveError("archive entry has no usable name") }
        self.init(
            path: path,
            kind: try Self.kind(pointer, path),
            mode: UInt32(archive_entry_perm(pointer)),
            user: UInt32(truncatingIfNeeded: archive_entry_uid(pointer)),
            group: UInt32(truncatingIfNeeded: archive_entry_gid(pointer)),
            size: archive_entry_size(pointer),
            modified: (archive_entry_mtime(pointer), Int(archive_entry_mtime_nsec(pointer)))
        )
        self.device = (
            UInt32(truncatingIfNeeded: archive_entry_rdevmajor(pointer)),
            UInt32(truncatingIfNeeded: archive_entry_rdevminor(pointer))
        )
        self.extended = Self.extended(pointer)
    }

    private static func kind(_ pointer: OpaquePointer, _ path: String) throws(ArchiveError) -> Kind {
        if let target = Self.text(archive_entry_hardlink(pointer)) ?? Self.text(archive_entry_hardlink_utf8(pointer)) {
            return .hardLink(target)
        }
        let type = UInt32(archive_entry_filetype(pointer))
        switch type {
        case 0o100000: return .file
        case 0o040000: return .directory
        case 0o120000:
            let target = Self.text(archive_entry_symlink(pointer)) ?? Self.text(archive_entry_symlink_utf8(pointer))
            return .symbolicLink(target ?? "")
        case 0o020000: return .characterDevice
        case 0o060000: return .blockDevice
        case 0o010000: return .fifo
        case 0o140000: return .socket
        default: throw ArchiveError("archive entry \(path) is of unknown type \(type)")
        }
    }

    private static func extended(_ pointer: OpaquePointer) -> [(name: String, value: [UInt8])] {
        var result: [(name: String, value: [UInt8])] = []
        archive_entry_xattr_reset(pointer)
        var name: UnsafePointer<CChar>?
        var value: UnsafeRawPointer?
        var size = 0
        while archive_entry_xattr_next(pointer, &name, &value, &size) == ARCHIVE_OK {
            guard let text = Self.text(name) else { continue }
            result.append((text, Array(UnsafeRawBufferPointer(start: value, count: size))))
        }
        return result
    }

    private static func text(_ pointer: UnsafePointer<CChar>?) -> String? {
        pointer.map { String(cString: $0) }
    }
}
