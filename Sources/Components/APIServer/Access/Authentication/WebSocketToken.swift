internal import Core
internal import KubernetesAPI
internal import Transport

/// A bearer token sent as a WebSocket subprotocol, because browsers cannot set `Authorization` on a WebSocket.
enum WebSocketToken {
    private static let header = "sec-websocket-protocol"
    private static let prefix = "base64url.bearer.authorization.k8s.io."

    /// Returns the token, or nil if there is none.
    /// - Throws: if there are several tokens, the token is malformed, or no other subprotocol is offered.
    static func find(in headers: HTTPHeaders) throws -> String? {
        guard WebSocketUpgrade.isAsked(headers) else { return nil }
        let protocols = WebSocketUpgrade.offered(headers)
        let tokens = protocols.filter { $0.hasPrefix(Self.prefix) }
        guard let encoded = tokens.first else { return nil }
        guard tokens.count == 1, protocols.count > 1,
            let bytes = Base64.decodeURL(encoded.dropFirst(Self.prefix.count)),
            let token = String(validating: bytes, as: UTF8.self)
        else { throw StatusError.unauthorized() }
        return token.isEmpty ? nil : token
    }

    /// Strips the bearer token subprotocol: credentials are for this server alone.
    static func remove(from headers: inout HTTPHeaders) {
        let protocols = WebSocketUpgrade.offered(headers)
        let others = protocols.filter { !$0.hasPrefix(Self.prefix) }
        if others.count < protocols.count { headers.set(Self.header, others.joined(separator: ",")) }
    }
}
