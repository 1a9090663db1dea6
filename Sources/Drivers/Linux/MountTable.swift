/// The mounts that a process sees, from `/proc/<pid>/mountinfo` (proc(5)).
package struct MountTable: Sendable {
    /// One mount.
    package struct Entry: Hashable, Sendable {
        /// The directory of the file system that is mounted.
        package var root: String
        package var target: String
        /// The file system type, as in `mount -t`.
        package var type: String
        package var source: String
        /// Options of this mount.
        package var options: [String]
        /// Options of the file system, which name the controllers of a cgroup v1 hierarchy.
        package var superOptions: [String]
        /// True if the mount has shared propagation, that is, if it belongs to a peer group.
        package var isShared: Bool
    }

    /// The mounts in the kernel's order, which is the order of mounting.
    package var entries: [Entry]

    package init(entries: [Entry]) { self.entries = entries }

    /// Parses the text of `mountinfo`. Malformed lines, which the kernel never writes, are skipped.
    package init(parsing text: [UInt8]) {
        self.entries = text.split(separator: UInt8(ascii: "\n")).compactMap(Self.entry)
    }

    /// The mounts at or below a directory, deepest last.
    package func entries(below directory: String) -> [Entry] {
        self.entries.filter { $0.target == directory || $0.target.hasPrefix(directory + "/") }
    }

    /// Parses a line such as `36 35 98:0 /root /target rw,noatime shared:1 - ext3 /dev/root rw,errors=continue`.
    private static func entry(_ line: ArraySlice<UInt8>) -> Entry? {
        // This parses bytes for speed: a node has hundreds of mounts and reads them whenever a pod ends.
        let fields = line.split(separator: UInt8(ascii: " "))
        guard let dash = fields.firstIndex(where: { $0.elementsEqual("-".utf8) }), dash >= 6, fields.count >= dash + 3
        else { return nil }
        return Entry(
            root: Self.unescaped(fields[3]),
            target: Self.unescaped(fields[4]),
            type: String(decoding: fields[dash + 1], as: UTF8.self),
            source: Self.unescaped(fields[dash + 2]),
            options: Self.list(fields[5]),
            superOptions: fields.count > dash + 3 ? Self.list(fields[dash + 3]) : [],
            isShared: fields[6..<dash].contains { $0.starts(with: "shared:".utf8) }
        )
    }

    private static func list(_ field: ArraySlice<UInt8>) -> [String] {
        field.split(separator: UInt8(ascii: ",")).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Space, tab, newline and backslash are written as a backslash and three octal digits.
    private static func unescaped(_ field: ArraySlice<UInt8>) -> String {
        guard field.contains(UInt8(ascii: "\\")) else { return String(decoding: field, as: UTF8.self) }
        let bytes = Array(field)
        var result: [UInt8] = []
        var index = 0
        while index < bytes.count {
            let digits = bytes[(index + 1)...].prefix(3)
            let isOctal =
                digits.count == 3 && digits.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "7")).contains($0) }
            if bytes[index] == UInt8(ascii: "\\"), isOctal {
                let value = digits.reduce(UInt16(0)) { $0 &* 8 &+ UInt16($1 &- UInt8(ascii: "0")) }
                result.append(UInt8(truncatingIfNeeded: value))
                index += 4
            } else {
                result.append(bytes[index])
                index += 1
            }
        }
        return String(decoding: result, as: UTF8.self)
    }
}
