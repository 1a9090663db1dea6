internal import NIOCore
internal import Transport

extension ObjectEncoder {
    /// An answer with one object or list.
    func response(_ bytes: [UInt8], status: Int = 200) -> ServerResponse {
        self.response(ByteBuffer(bytes: bytes), status: status)
    }

    /// An answer with one object or list.
    func response(_ body: ByteBuffer, status: Int = 200) -> ServerResponse {
        self.response(.whole(body), status: status)
    }

    /// An answer with one object or list.
    func response(_ body: ServerResponse.Body, status: Int = 200) -> ServerResponse {
        ServerResponse(
            status: status,
            headers: ["content-type": self.representation.contentType(isStream: false)],
            body: body
        )
    }
}

extension ServerResponse {
    /// Adds a `Warning` header (RFC 7234 §5.5), which kubectl shows to its user.
    mutating func addWarning(_ text: String) {
        // No header can carry control characters; Kubernetes drops such a warning, too.
        guard !text.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F }) else { return }
        let escaped = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
        self.headers.append("warning", "299 - \"\(escaped)\"")
    }
}
