internal import Logging
internal import Transport

extension ClusterOptions {
    /// True if the cluster is alive at its virtual IP or load balancer. A store that is restored or forced now would
    /// supersede the one that serves there, whose control planes would then stand down.
    /// - Parameter authorityPEM: the cluster's CA.
    func isEndpointServed(trusting authorityPEM: String, logger: Logger) async -> Bool {
        guard let endpoint = self.endpoint, endpoint != self.ownEndpoint else { return false }
        var tls = TLSClientConfiguration(trust: .authorities(pem: authorityPEM))
        tls.serverName = "kubernetes"
        guard
            let http = try? HTTPClient(
                endpoint: .tcp(host: endpoint.host, port: endpoint.port),
                tls: tls,
                logger: logger
            )
        else { return false }
        let response = try? await http.execute(HTTPRequestHead(method: "GET", path: "/livez"), timeout: .seconds(2))
        await http.shutdown()
        // This needs a quorum, so it is not the answer of a control plane that has been left alone.
        return response?.status == 200
    }
}
