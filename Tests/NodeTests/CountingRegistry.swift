import Linux
import NIOCore
import Runtime
import Synchronization
import Transport

/// A registry that serves the blobs of one OCI layout as the repository `app`, and counts how often each is asked for.
final class CountingRegistry: HTTPHandler {
    private let layout: String
    private let manifest: String
    private let needsLogin: Bool
    private let asked = Mutex<[String: Int]>([:])

    init(_ image: BusyboxImage, needsLogin: Bool = false) throws {
        self.needsLogin = needsLogin
        self.layout = image.layout
        let index = String(decoding: try Files.read(image.layout + "/index.json"), as: UTF8.self)
        self.manifest = String((index.firstRange(of: "sha256:").map { index[$0.upperBound...] } ?? "").prefix(64))
    }

    /// How often the content that was asked for most was.
    var most: Int { self.asked.withLock { $0.values.max() ?? 0 } }

    /// Serves while the body runs with the image's name.
    func serving(_ body: (String) async throws -> Void) async throws {
        let server = try HTTPServer(
            addresses: [.tcp(host: "127.0.0.1", port: 0)],
            logger: RuntimeFixture.logger,
            handler: self
        )
        guard case .tcp(_, let port)? = try await server.bind().first else { return }
        let running = Task { try await server.run() }
        defer { running.cancel() }
        try await body("127.0.0.1:\(port)/app:v1")
    }

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        if self.needsLogin, request.head.headers.all("authorization").isEmpty {
            try? await response.respond(status: 401, headers: ["www-authenticate": "Basic"], body: ByteBuffer())
            return
        }
        let name = request.head.path.split(separator: "/").last.map(String.init) ?? ""
        let isBlob = request.head.path.contains("/blobs/")
        if isBlob { self.asked.withLock { $0[name, default: 0] += 1 } }
        let hex = name.hasPrefix("sha256:") ? String(name.dropFirst(7)) : self.manifest
        let bytes = (try? Files.read("\(self.layout)/blobs/sha256/\(hex)")) ?? []
        // Long enough for the others to come and ask, too.
        if isBlob { try? await ContinuousClock().sleep(for: .milliseconds(100)) }
        try? await response.sendHead(status: bytes.isEmpty ? 404 : 200, headers: ["content-length": "\(bytes.count)"])
        try? await response.write(ByteBuffer(bytes: bytes))
        try? await response.finish()
    }
}
