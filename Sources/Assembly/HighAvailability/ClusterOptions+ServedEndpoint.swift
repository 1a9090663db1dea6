internal import ClusterPKI
package import Logging
internal import NodeConfiguration
internal import NodeState
package import Reporting
internal import Transport

extension ClusterOptions {
    /// True if the cluster is alive at its virtual IP or load balancer. A store that is restored or forced now would
    /// supersede the one that serves there, whose control planes would then stand down.
    /// - Parameter caPEM: the cluster's CA.
    package func isEndpointServed(trusting caPEM: String, logger: Logger) async -> Bool {
        guard let endpoint = self.endpoint, endpoint != self.ownEndpoint else { return false }
        var tls = TLSClientConfiguration(trust: .authorities(pem: caPEM))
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

    /// Throws if control planes that this one does not know serve its cluster, as after a restore on a new machine.
    package func checkHasNoSuccessor(logger: Logger) async throws {
        let caPEM = try SharedKeys(directory: ClusterLayout(self).pki).caPEM
        guard let endpoint = self.endpoint, await self.isEndpointServed(trusting: caPEM, logger: logger)
        else { return }
        throw BootstrapError.rival(runningAt: "\(endpoint)", advice: BootstrapError.joiningAdvice)
    }
}

extension BootstrapError {
    /// The next step for a control plane whose cluster is served by others.
    package static let joiningAdvice =
        "To join it, run \(command: .stop()) here, and the line that \(command: .uploadCertificates) prints there"

    /// Returns the error of a command that would make a second cluster beside one that is running.
    package static func rival(runningAt place: String, advice: String) -> BootstrapError {
        BootstrapError(.badOption, "this cluster is running at \(place), so nothing was changed. \(advice)")
    }
}
