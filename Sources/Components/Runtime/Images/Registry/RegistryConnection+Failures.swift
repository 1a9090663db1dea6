internal import Core
internal import NIOCore
internal import Transport

/// Registry errors, worded for the people who named the image, supplied the credentials or run the node.
extension RegistryConnection {
    private struct Refusal: Codable {
        struct Entry: Codable { var code: String? }

        var errors: [Entry]?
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
        case .untrustedCertificate?:
            let text =
                "\(self.reference): the certificate of \(place) is not trusted (unknown authority, expired, or for "
                + "another name); set its CA in \(settings): ca = \"FILE.pem\""
            return RuntimeError(.failedPrecondition, text)
        case nil: break
        }
        if transport.code == .timedOut {
            return RuntimeError(.unavailable, "\(self.reference): \(place) timed out")
        }
        return RuntimeError(.unavailable, "\(self.reference): cannot reach \(place): \(transport)")
    }

    /// Returns the error for an unexpected response status.
    func refusal(_ response: HTTPClientResponse, at url: HTTPURL) async -> RuntimeError {
        let name = "\(self.reference)"
        switch response.status {
        case 401, 403: return self.denial(response.status)
        case 404:
            let body = try? await response.body.collect(upTo: 64 << 10)
            let refusal = body.flatMap { body in
                try? JSONFile.decode(Refusal.self, from: Array(body.readableBytesView), "refusal")
            }
            let isRepositoryUnknown = refusal?.errors?.contains { $0.code == "NAME_UNKNOWN" } == true
            let version = self.reference.digest.map { "content \($0)" } ?? "tag \(self.reference.remoteName)"
            let what = isRepositoryUnknown ? "repository \(self.reference.repository)" : version
            return RuntimeError(.notFound, "\(name): not found: \(self.reference.registry) has no \(what)")
        case 400 where !url.isSecure:
            return RuntimeError(.failedPrecondition, "\(name): \(url.origin) returned status 400; it may require HTTPS")
        case 407:
            let remedy = "put the right ones into HTTP_PROXY, as http://USER:PASSWORD@HOST:PORT"
            return RuntimeError(.failedPrecondition, "\(name): the proxy wants credentials (407): \(remedy)")
        case 429: return RuntimeError(.unavailable, "\(name): rate limited by the registry (429); try again later")
        default: return RuntimeError(.unavailable, "\(name): the registry returned status \(response.status)")
        }
    }

    /// Returns the error for a 401 or 403. Some registries also answer that for an image that does not exist.
    func denial(_ status: Int) -> RuntimeError {
        let text =
            self.credentials == nil
            ? "the image does not exist, or the registry wants credentials: name a Secret with them in the pod's "
                + "imagePullSecrets"
            : "the registry refuses the credentials of the pull secret, or they are not for this image"
        return RuntimeError(.failedPrecondition, "\(self.reference): \(text) (\(status))")
    }
}
