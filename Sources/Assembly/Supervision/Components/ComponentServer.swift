package import Core
internal import DelegatedAccess
internal import Documents
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
package import Transport

/// The secure port of the scheduler or the controller manager. Anybody may ask for its health, and those whom the API
/// server allows the non-resource URL may read its metrics, status and flags.
package struct ComponentServer: Sendable {
    /// The port of kube-controller-manager.
    package static let controllerManagerPort = 10257
    /// The port of kube-scheduler.
    package static let schedulerPort = 10259

    private static let healthPaths = ["/healthz", "/livez", "/readyz"]
    private static let guardedPaths = ["/metrics", "/metrics/slis"] + ComponentPages.paths

    private let pages: ComponentPages
    private let registry: MetricRegistry
    private let health = HealthMetrics()
    private let reviewer: AccessReviewer
    private let clock: any WallClock
    private let logger: Logger

    /// - Parameters:
    ///   - name: the component's name in Kubernetes.
    ///   - client: the component's client, which holds its metrics and may create reviews.
    package init(name: String, client: KubernetesClient, clock: any WallClock, logger: Logger) {
        self.pages = ComponentPages(name: name, paths: Self.healthPaths + ["/metrics"], clock: clock)
        self.registry = client.metrics
        self.reviewer = AccessReviewer(client: client, clock: clock, logger: logger)
        self.clock = clock
        self.logger = logger
    }

    /// Runs the component, and serves for as long as it runs, whether it leads or not.
    /// - Parameter place: nil for no server.
    package func serve(
        at place: (address: HTTPEndpoint, tls: TLSServerConfiguration)?,
        while component: () async throws -> Void
    ) async throws {
        guard let place else { return try await component() }
        var server = PageServer(at: [place.address]) { await self.page(at: $0, for: $1) }
        server.tls = place.tls
        try await withThrowingTaskGroup(of: Void.self) { [server] group in
            group.addTask { await server.run(clock: self.clock, logger: self.logger) }
            defer { group.cancelAll() }
            try await component()
        }
    }

    private func page(at path: String, for request: HTTPServerRequest) async -> PageServer.Page {
        if Self.healthPaths.contains(path) {
            self.health.record("ping", type: String(path.dropFirst()), isGood: true)
            return .init(text: "ok")
        }
        // This comes before the review, so that strangers cannot fill its cache with paths and methods.
        guard request.head.method == "GET", Self.guardedPaths.contains(path) else { return .notFound }
        if let denial = await self.denial(of: request, path: path) { return denial }
        request.connection?.didAuthenticate()
        if let page = self.pages.page(at: path, for: request) { return page }
        var writer = MetricsWriter()
        if path == "/metrics" {
            self.registry.write(to: &writer)
            writer.addBuildInfo()
            writer.addProcess()
        } else {
            writer.addIndicators(self.health)
        }
        return .init(writer)
    }

    private func denial(of request: HTTPServerRequest, path: String) async -> PageServer.Page? {
        var known = self.reviewer.user(certifiedAs: request.peer)
        if known == nil, let token = AccessReviewer.token(of: request) {
            known = await self.reviewer.user(bearing: token)
            if known == nil { return Self.status(401, reason: "Unauthorized", message: "Unauthorized") }
        }
        let user = known ?? AccessReviewer.anonymous
        switch await self.reviewer.allows(user, .path(path, verb: "get")) {
        case true?: return nil
        case false?:
            let message = "User \(GoSyntax.quoted(user.username)) cannot get path \(GoSyntax.quoted(path))"
            return Self.status(403, reason: "Forbidden", message: "forbidden: " + message)
        case nil: return Self.status(500, reason: "InternalError", message: "the SubjectAccessReview failed")
        }
    }

    private static func status(_ code: Int, reason: String, message: String) -> PageServer.Page {
        let status: JSONValue = [
            "kind": "Status", "apiVersion": "v1", "metadata": [:], "status": "Failure", "message": .string(message),
            "reason": .string(reason), "code": .integer(Int64(code)),
        ]
        let text = String(decoding: status.encoded, as: UTF8.self) + "\n"
        return .init(status: code, contentType: "application/json", text: text)
    }
}
