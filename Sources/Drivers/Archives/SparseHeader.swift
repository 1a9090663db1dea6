/// The correction of the pax header that libarchive 3.6 writes for a file with holes, with `hdrcharset=BINARY`.
///
/// If the path does not fit into the ustar header, libarchive writes it in the record `path`, and a shortened one in
/// `GNU.sparse.name`. All readers prefer the latter, so the file would come back under another name, or replace another
/// file (findings/libarchive-sparse-long-path.sh).
enum SparseHeader {
    private static let blockBytes = 512
    /// The octal digits of the size in a ustar header.
    private static let sizeField = 124..<135
    private static let sparseName = Array("GNU.sparse.name=".utf8)

    /// Turns `GNU.sparse.name` into a comment of the same length, if the header also has the record `path`.
    static func correct(_ header: inout [UInt8]) {
        let starts = Self.keys(in: header)
        guard starts.contains(where: { header[$0...].starts(with: "path=".utf8) }),
            let start = starts.first(where: { header[$0...].starts(with: Self.sparseName) })
        else { return }
        header.replaceSubrange(start..<start + "comment=".utf8.count, with: "comment=".utf8)
    }

    /// Returns the offset of the key of each record, which has the form `LENGTH KEY=VALUE\n`.
    private static func keys(in header: [UInt8]) -> [Int] {
        guard header.count > Self.blockBytes, let size = Self.number(header[Self.sizeField], radix: 8) else {
            return []
        }
        var rest = header.dropFirst(Self.blockBytes).prefix(size)
        var starts: [Int] = []
        while let space = rest.firstIndex(of: UInt8(ascii: " ")), let length = Self.number(rest[..<space], radix: 10),
            length > 0
        {
            starts.append(space + 1)
            rest = rest.dropFirst(length)
        }
        return starts
    }

    private static func number(_ digits: ArraySlice<UInt8>, radix: Int) -> Int? {
        Int(String(decoding: digits, as: UTF8.self), radix: radix)
    }
}
