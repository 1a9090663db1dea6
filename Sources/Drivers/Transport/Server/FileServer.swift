internal import Core
internal import Linux
internal import NIOCore

/// Serves the files of a directory. Paths that lead outside of it, even through links, are not found.
package struct FileServer: Sendable {
    private static let types = [
        "css": "text/css; charset=utf-8", "gif": "image/gif", "htm": "text/html; charset=utf-8",
        "html": "text/html; charset=utf-8", "jpeg": "image/jpeg", "jpg": "image/jpeg",
        "js": "text/javascript; charset=utf-8", "json": "application/json", "pdf": "application/pdf",
        "png": "image/png", "svg": "image/svg+xml", "txt": "text/plain; charset=utf-8", "wasm": "application/wasm",
        "xml": "text/xml; charset=utf-8",
    ]
    private static let chunkBytes = 256 * 1024

    private let directory: String

    package init(directory: String) {
        self.directory = directory
    }

    /// Answers with a file, or with the names in a directory that has no `index.html`.
    ///
    /// - Parameter path: the path below the directory, unescaped, without a slash at its beginning.
    package func answer(_ path: String, _ response: HTTPResponseWriter) async throws {
        let file: Descriptor
        do throws(SyscallError) {
            let root = try Descriptor(path: self.directory, [.directory])
            file = try Descriptor(inRoot: root, path: path.isEmpty ? "." : path, [.nonblocking])
        } catch {
            return try await Self.refuse(404, text: "404 page not found", to: response)
        }
        guard let place = file.path else { return try await Self.refuse(404, text: "404 page not found", to: response) }
        switch Files.kind(of: place) {
        case .file: try await Self.send(file, named: place, response)
        case .directory:
            guard path.isEmpty || path.hasSuffix("/") else {
                let name = path.split(separator: "/").last ?? ""
                return try await response.respond(
                    status: 301,
                    headers: ["location": "\(PercentEncoding.encode(String(name)))/"]
                )
            }
            if let index = try? Descriptor(in: file, name: "index.html", [.nonblocking]) {
                return try await Self.send(index, named: "index.html", response)
            }
            try await Self.list(place, response)
        default: try await Self.refuse(404, text: "404 page not found", to: response)
        }
    }

    /// Answers with an error as Go's servers word it.
    package static func refuse(_ status: Int, text: String, to response: HTTPResponseWriter) async throws {
        try await response.respond(
            status: status,
            headers: ["content-type": "text/plain; charset=utf-8", "x-content-type-options": "nosniff"],
            body: ByteBuffer(string: text + "\n")
        )
    }

    private static func send(_ file: Descriptor, named name: String, _ response: HTTPResponseWriter) async throws {
        var chunk = try Self.read(file)
        let ending = name.split(separator: "/").last?.split(separator: ".").dropFirst().last.map { $0.lowercased() }
        let isText = String(validating: chunk.readableBytesView.prefix(512), as: UTF8.self) != nil
        let type = Self.types[ending ?? ""] ?? (isText ? "text/plain; charset=utf-8" : "application/octet-stream")
        try await response.sendHead(status: 200, headers: ["content-type": type])
        while chunk.readableBytes > 0 {
            try await response.write(chunk)
            chunk = try Self.read(file)
        }
        try await response.finish()
    }

    private static func read(_ file: Descriptor) throws -> ByteBuffer {
        var bytes = ByteBuffer()
        var failure: SyscallError?
        bytes.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.chunkBytes) { buffer in
            do throws(SyscallError) {
                return try file.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer[..<Self.chunkBytes]))
            } catch {
                failure = error
                return 0
            }
        }
        if let failure { throw failure }
        return bytes
    }

    private static func list(_ directory: String, _ response: HTTPResponseWriter) async throws {
        var text = "<!doctype html>\n<meta name=\"viewport\" content=\"width=device-width\">\n<pre>\n"
        for name in try Files.names(in: directory) {
            let shown = Files.kind(of: "\(directory)/\(name)") == .directory ? name + "/" : name
            text += "<a href=\"\(PercentEncoding.encode(shown, keeping: "/"))\">\(Self.marked(shown))</a>\n"
        }
        try await response.respond(
            status: 200,
            headers: ["content-type": "text/html; charset=utf-8"],
            body: ByteBuffer(string: text + "</pre>\n")
        )
    }

    private static func marked(_ text: String) -> String {
        let entities: [Character: String] = ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&#34;", "'": "&#39;"]
        return text.map { entities[$0] ?? String($0) }.joined()
    }
}
