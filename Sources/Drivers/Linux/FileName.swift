internal import Glibc

/// The raw bytes of a directory entry's name. A `String` would replace invalid UTF-8 with U+FFFD, and so name another
/// file or none.
package struct FileName {
    /// The name, including the terminating zero.
    let bytes: [CChar]

    init(_ text: String) { self.bytes = Array(text.utf8CString) }

    private init(_ pointer: UnsafePointer<CChar>) {
        self.bytes = Array(UnsafeBufferPointer(start: pointer, count: strlen(pointer) + 1))
    }

    /// The name as text, for error messages.
    var text: String { String(decoding: self.bytes.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self) }

    /// The names in a directory, without `.` and `..`, in no order.
    package static func all(in directory: Descriptor) throws(SyscallError) -> [FileName] {
        try Self.all(in: directory.procPath)
    }

    /// - Parameter isWanted: given the `d_type` of each entry (readdir(3)).
    static func all(in path: String, where isWanted: (Int) -> Bool = { _ in true }) throws(SyscallError) -> [FileName] {
        let stream = try Self.open(path)
        defer { closedir(stream) }
        var names: [FileName] = []
        while let entry = readdir(stream) {
            guard isWanted(Int(entry.pointee.d_type)) else { continue }
            let name = withUnsafePointer(to: &entry.pointee.d_name) { tuple in
                tuple.withMemoryRebound(to: CChar.self, capacity: 256) { FileName($0) }
            }
            if !name.isDots { names.append(name) }
        }
        return names
    }

    private static func open(_ path: String) throws(SyscallError) -> OpaquePointer {
        if let stream = opendir(path) { return stream }
        let error = SyscallError(call: "opendir", object: path, errno: Glibc.errno)
        let directory = try error.appeal(forFile: .init(.open, path, flags: O_DIRECTORY))
        guard let stream = fdopendir(try directory.duplicate()) else { throw error }
        return stream
    }

    /// `.` or `..`.
    private var isDots: Bool {
        let dot = CChar(truncatingIfNeeded: UInt8(ascii: "."))
        return self.bytes.count <= 3 && self.bytes.count > 1 && self.bytes.dropLast().allSatisfy { $0 == dot }
    }
}

extension Descriptor {
    /// openat(2), always close-on-exec, of a file that is there.
    package convenience init(in directory: Descriptor, name: FileName, _ flags: OpenFlags) throws(SyscallError) {
        let number = retried { Glibc.openat(directory.number, name.bytes, flags.rawValue | O_CLOEXEC) }
        guard number >= 0 else { throw SyscallError(call: "openat", object: name.text, errno: Glibc.errno) }
        self.init(takingOwnership: number)
    }
}
