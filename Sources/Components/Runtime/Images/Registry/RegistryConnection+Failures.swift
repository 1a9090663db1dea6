internal import Certificates
internal import Core
internal import NIOCore
internal import Transport

/// Registry errors, worded for the people who named the image, supplied the credentials or run the node.
extension RegistryConnection {
    private struct ErrorResponse: Codable {
        struct Entry: Codable {
            var code: String?
            var message: String?
        }

        var errors: [Entry]?

        init(_ response: HTTPClientResponse) async {
            guard let body = try? await response.body.collect(upTo: 64 << 10) else { return }
            self.errors =
                (try? JSONFile.decodeForeign(ErrorResponse.self, from: Array(buffer: body), "refusal"))?.errors
        }

        /// The registry's own explanation, to be appended to a message. It may name a quota or a policy.
        var reason: String {
            let bytes = (self.errors?.first?.message ?? "").utf8.prefix(300).map { max($0, UInt8(ascii: " ")) }
            return bytes.isEmpty ? "" : "; the registry says: \(String(decoding: bytes, as: UTF8.self))"
        }
    }

    /// Explains a connection failure. Any other error is returned unchanged.
    func failure(at url: HTTPURL, _ error: any Error) -> any Error {
        guard let transport = error as? TransportError else { return error }
        let place = url.endpoint.description
        let settings = self.host.settings ?? "certs.d/\(self.reference.registry)/hosts.toml"
        switch transport.handshakeProblem {
        case .plainText?:
            let usual = HTTPURL(registry: self.reference.registry, path: "")
            let isRegistry = usual?.host == url.host && usual?.port == url.port
            let line = isRegistry ? #"server = "http://\#(place)""# : #"[host."http://\#(place)"]"#
            let text = "\(self.reference): \(place) speaks HTTP, not HTTPS; say so in \(settings): \(line)"
            return RuntimeError(.failedPrecondition, text)
        case .untrustedCertificate(let reason)?:
            let remedy = reason.code == .unknownAuthority ? "; set its CA in \(settings): ca = \"FILE.pem\"" : ""
            let text = "\(self.reference): the certificate of \(place) is not trusted: \(reason)\(remedy)"
            return RuntimeError(.failedPrecondition, text)
        case nil: break
        }
        let text =
            switch transport.code {
            case .timedOut: "\(place) does not answer: i/o timeout"
            case .connectionLost, .streamReset: "\(place) broke off: \(transport)"
            case .bodyTooLarge, .malformed: "\(place) sent an unusable response: \(transport)"
            default: "cannot reach \(place): \(transport)"
            }
        return RuntimeError(.unavailable, "\(self.reference): \(text)")
    }

    /// Returns the error for an unexpected response status.
    /// - Parameters:
    ///   - subject: what was asked for, such as `tag v1` or `blob sha256:…`.
    ///   - url: the address that answered, after any redirects.
    func error(for response: HTTPClientResponse, of subject: String, at url: HTTPURL) async -> RuntimeError {
        let name = "\(self.reference)"
        let status = response.status
        let words = response.statusLine
        if status == 401 || status == 403, url.origin == self.host.root.origin { return await self.denial(response) }
        let errorResponse = await ErrorResponse(response)
        switch status {
        case 404:
            let isRepositoryUnknown = errorResponse.errors?.contains { $0.code == "NAME_UNKNOWN" } == true
            let what = isRepositoryUnknown ? "repository \(self.reference.repository)" : subject
            return RuntimeError(.notFound, "\(name): not found: \(self.reference.registry) has no \(what)")
        case 400 where !url.isSecure && errorResponse.errors == nil:
            return RuntimeError(.failedPrecondition, "\(name): \(url.origin) returned \(words); it may require HTTPS")
        case 407:
            let remedy = "put the right ones into HTTP_PROXY, as http://USER:PASSWORD@HOST:PORT"
            return RuntimeError(.failedPrecondition, "\(name): the proxy wants credentials (\(words)): \(remedy)")
        case 429:
            let text = "\(name): rate limited by the registry (\(words)); try again later"
            return RuntimeError(.unavailable, text + errorResponse.reason)
        default:
            let text = "\(name): failed to fetch \(subject): \(Self.unexpected(response, from: url))"
            return RuntimeError(.unavailable, text + errorResponse.reason)
        }
    }

    /// Describes a status in containerd's words. The query is left out, since after a redirect it may grant access.
    static func unexpected(_ response: HTTPClientResponse, method: String = "GET", from url: HTTPURL) -> String {
        "unexpected status from \(method) request to \(url.origin)\(url.path.cut(at: "?").head): \(response.statusLine)"
    }

    /// Returns the error for a 401 or 403. Some registries also answer that for an image that does not exist.
    func denial(_ response: HTTPClientResponse) async -> RuntimeError {
        let text =
            self.credentials == nil
            ? "the image does not exist, or the registry wants credentials: the pod's imagePullSecrets have none "
                + "for this registry"
            : "the registry refuses the credentials of the pull secret, or they are not for this image"
        let reason = await ErrorResponse(response).reason
        return RuntimeError(.failedPrecondition, "\(self.reference): \(text) (\(response.statusLine))\(reason)")
    }
}
