internal import Controllers
internal import Core
package import Identity
internal import KubernetesAPI
package import KubernetesClient
internal import Logging
package import NodeConfiguration
internal import Reporting
internal import Supervision
package import Transport

/// The ConfigMap `cluster-info`: the cluster's address and CA, signed with each bootstrap token.
package struct ClusterInfo {
    private static let key = BootstrapSigner.clusterInfo

    let server: String
    package let caPEM: String
    private let data: [String: String]

    /// Reads the ConfigMap from the API server. Throws if the cluster is not one that others can join.
    package init(_ client: KubernetesClient) async throws {
        do {
            self.data = try await client.get(CoreV1.ConfigMap.self, namespace: Self.key.namespace, name: Self.key.name)
                .data
        } catch let error as StatusError where [401, 403, 404].contains(error.status.code) {
            throw BootstrapError(
                .notReady,
                "the cluster publishes no cluster-info, so no node can join it: "
                    + "run \(command: .stop()) and `martlet init` on the control plane"
            )
        }
        guard let cluster = try Kubeconfig(yaml: self.data["kubeconfig"] ?? "").clusters.values.first,
            let caPEM = cluster.caPEM
        else {
            let remedy = "add it with `kubectl -n kube-public edit configmap cluster-info`"
            throw BootstrapError(.notReady, "the kubeconfig in cluster-info has no CA certificate: \(remedy)")
        }
        self.server = cluster.server
        self.caPEM = caPEM
    }

    /// Performs token-based discovery: reads the ConfigMap without verifying the server, and then again over TLS that
    /// is verified with the pinned CA. The token is not sent.
    package static func discover(
        at endpoint: ControlPlaneEndpoint,
        token: BootstrapToken,
        hashes: [String],
        logger: Logger
    ) async throws -> ClusterInfo {
        func read(trust: TLSClientConfiguration.Trust) async throws -> ClusterInfo {
            do {
                return try await KubernetesClient.with(endpoint.client(trust: trust), logger: logger) {
                    try await ClusterInfo($0)
                }
            } catch let error as StatusError where error.status.code == 401 {
                let remedy = "remove apiServer.authentication.anonymous from the control plane's settings meanwhile"
                throw BootstrapError(
                    .notPermitted,
                    "a machine that joins must read cluster-info anonymously: \(remedy)"
                )
            } catch let error as TransportError {
                let remedy =
                    error.isDistrust
                    ? "check this machine's clock, and use a new line from \(command: .createToken()) "
                        + "with the address in it, since the CA may have been rotated"
                    : "check the address, and that `martlet init` has run there. "
                        + HostFirewall.remoteAdvice(port: endpoint.port)
                let cause = error.description
                throw BootstrapError(.notReady, "no connection to the API server at \(endpoint) (\(cause)): \(remedy)")
            }
        }
        let unverified = try await read(trust: .anyone)
        // Only the pinned certificates are trusted, because an impostor could serve them in a bundle with its own CA.
        let pinned = try PublicKeyPin.all(in: unverified.caPEM).filter { hashes.contains($0.hash) }
        let remedy = "run \(command: .createToken()) on the control plane"
        guard !pinned.isEmpty else {
            throw BootstrapError(
                .badOption,
                "the CA of \(endpoint) matches no --discovery-token-ca-cert-hash: \(remedy)"
            )
        }
        let info = try await read(trust: .authorities(pem: pinned.map(\.certificatePEM).joined()))
        guard info.isSigned(by: token) else {
            throw BootstrapError(.badOption, "the token \(token.id) is wrong, expired or deleted: \(remedy)")
        }
        return info
    }

    func isSigned(by token: BootstrapToken) -> Bool {
        self.data[token.signatureKey] == token.signature(of: self.data["kubeconfig"] ?? "")
    }

    /// Waits until `cluster-info` is signed with the token, and returns the arguments of `martlet` that join with it.
    package static func joinCommand(for record: BootstrapToken.Record, _ client: KubernetesClient) async throws
        -> [String]
    {
        let token = record.token
        var info = try await ClusterInfo(client)
        while !info.isSigned(by: token) {
            guard record.allows(.signing, at: SystemWallClock().now()) else {
                throw BootstrapError(.badOption, "the token has expired before it could be used: give it a longer TTL")
            }
            try await SystemWallClock().sleep(for: .milliseconds(20))
            info = try await ClusterInfo(client)
        }
        let hashes = try PublicKeyPin.all(in: info.caPEM).flatMap { ["--discovery-token-ca-cert-hash", $0.hash] }
        return ["join", String(info.server.trimmingPrefix("https://")), "--token", token.text] + hashes
    }
}

extension ControlPlaneEndpoint {
    /// The configuration of a joining node's client; anonymous without a token.
    package func client(trust: TLSClientConfiguration.Trust, token: BootstrapToken? = nil) -> ClientConfiguration {
        ClientConfiguration(
            endpoint: .tcp(host: self.host, port: self.port),
            tls: TLSClientConfiguration(trust: trust),
            token: token?.text,
            userAgent: "martlet-join"
        )
    }
}
