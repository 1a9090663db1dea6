/// A path as the bytes that the kernel has. A `String` would replace invalid UTF-8, and so name another file.
struct RawPath: Hashable {
    private static let slash = CChar(UInt8(ascii: "/"))

    /// The bytes, without a terminating zero.
    let bytes: [CChar]

    init(_ bytes: some Sequence<CChar>) { self.bytes = Array(bytes) }

    init(text: String) { self.init(text.utf8CString.dropLast()) }

    /// Copies a C string; a null pointer gives the empty path.
    init(terminated pointer: UnsafePointer<CChar>?) {
        var count = 0
        while let pointer, pointer[count] != 0 { count += 1 }
        self.init(UnsafeBufferPointer(start: pointer, count: count))
    }

    /// Joins names with slashes.
    init(parts: some Sequence<RawPath>) { self.init(parts.map(\.bytes).joined(separator: [Self.slash])) }

    /// The bytes as a C string.
    var terminated: [CChar] { self.bytes + [0] }

    /// The path for messages.
    var text: String { String(decoding: self.bytes.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self) }

    /// The names between the slashes.
    var parts: [RawPath] { self.bytes.split(separator: Self.slash).map { RawPath($0) } }

    /// True for `.` and `..`.
    var isDots: Bool { self.bytes.count <= 2 && self.bytes.allSatisfy { $0 == CChar(UInt8(ascii: ".")) } }
}
