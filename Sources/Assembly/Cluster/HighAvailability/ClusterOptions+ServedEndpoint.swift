internal import Logging
internal import Transport

extension ClusterOptions {
    /// Throws if the cluster is alive at its virtual IP or load balancer. A store that is restored or forced now would
    /// supersede the one that serves there, whose control planes would then stand down.
    /// - Parameters:
    ///   - authorityPEM: the cluster's CA.
    ///   - advice: the next step, as a sentence.
    ///   - isOwn: returns true if it is this machine's own store that serves there.
    func checkEndpointIsNotServed(
        trusting authorityPEM: String,
        advice: String,
        logger: Logger,
        unless isOwn: () async -> Bool = { false }
    ) async throws {
        guard let endpoint = self.endpoint, endpoint != self.ownEndpoint else { return }
        var tls = TLSClientConfiguration(trust: .authorities(pem: authorityPEM))
        tls.serverName = "kubernetes"
        let http = try HTTPClient(endpoint: .tcp(host: endpoint.host, port: endpoint.port), tls: tls, logger: logger)
        let response = try? await http.execute(HTTPRequestHead(method: "GET", path: "/livez"), timeout: .seconds(2))
        await http.shutdown()
        // This needs a quorum, so it is not the answer of a control plane that has been left alone.
        guard response?.status == 200, await !isOwn() else { return }
        throw BootstrapError(.badOption, "this cluster is running at \(endpoint), so nothing was changed. \(advice)")
    }
}
