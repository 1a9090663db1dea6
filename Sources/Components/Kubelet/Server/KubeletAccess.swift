internal import Core
internal import DelegatedAccess
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import NodeTunnel
internal import Transport

/// Authentication and authorization for the kubelet's server. Both are delegated to the API server.
struct KubeletAccess: Sendable {
    /// The decision on a request.
    enum Decision: Equatable, Sendable {
        case allowed
        /// The request is not authenticated.
        case unauthorized
        case forbidden(String)
        /// The access check itself failed.
        case failed(String)
    }

    /// The API server needs no review, which would only be another request to itself.
    private static let trustedNames: Set<String> = ["kube-apiserver", "kube-apiserver-kubelet-client"]

    private let nodeName: String
    private let options: Kubelet.AccessOptions
    private let reviewer: AccessReviewer

    /// - Parameter client: nil without an API server, in which case no token is accepted.
    init(
        nodeName: String,
        options: Kubelet.AccessOptions,
        client: KubernetesClient?,
        clock: any WallClock,
        logger: Logger
    ) {
        self.nodeName = nodeName
        self.options = options
        var lifetimes = AccessReviewer.Lifetimes()
        lifetimes.token = options.tokenLifetime
        lifetimes.allowed = options.allowedLifetime
        lifetimes.denied = options.deniedLifetime
        self.reviewer = AccessReviewer(client: client, lifetimes: lifetimes, clock: clock, logger: logger)
    }

    /// Decides on a request.
    func decide(_ request: HTTPServerRequest) async -> Decision {
        let attributes = RequestAttributes(method: request.head.method, path: request.head.path)
        if let user = self.reviewer.user(certifiedAs: request.peer) {
            return Self.trustedNames.contains(user.username) ? .allowed : await self.decide(user, attributes)
        }
        guard let user = await self.user(of: request) else { return .unauthorized }
        return await self.decide(user, attributes)
    }

    /// True if the API server says that an administrator has sent the request to this node.
    func isMaintenance(_ request: HTTPServerRequest) -> Bool {
        let user = self.reviewer.user(certifiedAs: request.peer)
        return user.map { Self.trustedNames.contains($0.username) } == true
            && request.head.headers.all(NodeMaintenance.header) == [self.nodeName]
    }

    /// Returns the name of the node whose client certificate the request has; nil for any other client.
    func node(of request: HTTPServerRequest) -> String? {
        let prefix = "system:node:"
        guard let user = self.reviewer.user(certifiedAs: request.peer), user.groups.contains("system:nodes"),
            user.username.hasPrefix(prefix)
        else { return nil }
        return String(user.username.dropFirst(prefix.count)).nonEmpty
    }

    private func user(of request: HTTPServerRequest) async -> AuthenticationV1.UserInfo? {
        guard let token = AccessReviewer.token(of: request) else {
            return self.options.allowsAnonymous ? AccessReviewer.anonymous : nil
        }
        return self.options.reviewsTokens ? await self.reviewer.user(bearing: token) : nil
    }

    private func decide(_ user: AuthenticationV1.UserInfo, _ attributes: RequestAttributes) async -> Decision {
        if self.options.authorization == .alwaysAllow { return .allowed }
        let verb = attributes.verb
        let subresources = attributes.subresources
        let name = "user=\(user.username), verb=\(verb), resource=nodes"
        for subresource in subresources {
            switch await self.reviewer.allows(user, .node(name: self.nodeName, subresource: subresource, verb: verb)) {
            case true?: return .allowed
            case false?: continue
            case nil: return .failed("Authorization error (\(name), subresource=\(subresource))")
            }
        }
        return .forbidden("Forbidden (\(name), subresource(s)=[\(subresources.joined(separator: " "))])\n")
    }
}

/// The authorization attributes of a request to the kubelet: a verb on a subresource of the node.
struct RequestAttributes: Hashable, Sendable {
    var verb: String
    /// The node's subresources, any of which is enough. `proxy` also allows running commands in containers, so the
    /// pages that only inform have their own (KEP-2862).
    var subresources: [String]

    init(method: String, path: String) {
        self.verb =
            switch method {
            case "POST": "create"
            case "GET": "get"
            case "PUT": "update"
            case "PATCH": "patch"
            case "DELETE": "delete"
            default: ""
            }
        let first = path.prefix { $0 != "?" }.split(separator: "/", maxSplits: 1).first ?? ""
        self.subresources =
            switch first {
            case "stats", "metrics", "checkpoint", "statusz": [String(first)]
            case "logs": ["log"]
            case "flagz": ["configz"]
            case "pods", "runningpods": ["pods", "proxy"]
            case "healthz", "configz": [String(first), "proxy"]
            default: ["proxy"]
            }
    }
}
