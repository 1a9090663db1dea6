internal import ClientSession

/// A source or destination of `cp`: `PATH`, `POD:PATH` or `NAMESPACE/POD:PATH`.
struct FileSpec: Hashable, Sendable {
    var namespace: String?
    /// Nil for a file of this machine.
    var pod: String?
    var path: String

    /// - Throws: `CommandError` for anything else.
    init(_ text: String) throws {
        guard let colon = text.firstIndex(of: ":") else {
            self.path = text.count > 1 && text.hasSuffix("/") ? String(text.dropLast()) : text
            return
        }
        let parts = text[..<colon].split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard colon != text.startIndex, parts.count <= 2 else {
            throw CommandError("filespec must match the canonical format: [[namespace/]pod:]file/path")
        }
        if parts.count == 2 { self.namespace = parts[0] }
        self.pod = parts[parts.count - 1]
        let path = text[text.index(after: colon)...]
        self.path = String(path.map { $0 == "\\" ? "/" : $0 })
    }

    var isRemote: Bool { !(self.pod ?? "").isEmpty }
}
