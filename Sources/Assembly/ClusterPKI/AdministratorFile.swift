package import Identity
package import KubernetesClient
internal import Linux
package import Logging
internal import NodeConfiguration
internal import Reporting
internal import Settings
internal import Supervision

/// The administrator's kubeconfig on disk. Its path is configurable, so it may be a file that the user owns.
package struct AdministratorFile: Sendable {
    /// The cluster name in Martlet's kubeconfigs.
    package static let clusterName = "martlet"
    /// The user name in the administrator's kubeconfig.
    package static let userName = "kubernetes-admin"

    let path: String

    package init(path: String) { self.path = path }

    /// Throws if overwriting the file would lose data, because it is not a kubeconfig or has other clusters.
    package func checkIsReplaceable() throws {
        guard let text = try KeyFile.read(self.path), text.contains(where: { !$0.isWhitespace }) else { return }
        guard let file = try? Kubeconfig(yaml: text) else {
            throw BootstrapError(
                .badOption,
                "--kubeconfig \(self.path) is not a kubeconfig: move it away, or name another file"
            )
        }
        let others = Set(file.clusters.keys).subtracting([Self.clusterName]).sorted()
        guard others.isEmpty else {
            throw BootstrapError(
                .badOption,
                "--kubeconfig \(self.path) holds other clusters (\(others.joined(separator: ", "))): name a file of "
                    + "its own for this one; kubectl takes several as KUBECONFIG=FILE:FILE"
            )
        }
    }

    /// Writes the file for the API server on this machine, unless it is up to date. Contexts and other entries that
    /// somebody else has added are kept.
    package func write(port: Int, caPEM: String, pair: KeyPair) throws {
        let own = Kubeconfig(
            clusterName: Self.clusterName,
            cluster: .init(server: "https://127.0.0.1:\(port)", caPEM: caPEM),
            userName: Self.userName,
            user: .init(clientCertificatePEM: pair.certificatePEM, clientKeyPEM: pair.privateKeyPEM)
        )
        let saved = try? Kubeconfig(path: self.path)
        var file = saved ?? own
        file.clusters.merge(own.clusters) { _, new in new }
        file.users.merge(own.users) { _, new in new }
        file.merge(own)
        guard file != saved else { return }
        try file.write(to: self.path)
    }

    /// The share of the kubeconfig that belongs to one cluster.
    package enum Share {
        case nothing, part, all
    }

    /// The share of the kubeconfig that belongs to the cluster with this CA; if the CA is gone, to any Martlet cluster.
    package func share(ofAuthority certificatePath: String) -> Share {
        guard let file = try? Kubeconfig(path: self.path), let cluster = file.clusters[Self.clusterName] else {
            return .nothing
        }
        let authority = (try? KeyFile.read(certificatePath)) ?? nil
        guard authority == nil || cluster.caPEM == authority else { return .nothing }
        return file.clusters.count == 1 ? .all : .part
    }
}

extension KubernetesClient {
    /// Runs `body` with a client for the server and the credentials of a kubeconfig, and shuts it down afterwards.
    package static func with<Result: Sendable>(
        kubeconfig path: String,
        logger: Logger,
        _ body: @escaping @Sendable (KubernetesClient) async throws -> Result
    ) async throws -> Result {
        if !Files.exists(path), path == NodeSettings.defaults.kubeconfig {
            try (try? InstalledNode.options(in: SettingsFile.dataDirectory))?.role.checkIsControlPlane()
        }
        let configuration = try ClientConfiguration(Kubeconfig.connection(at: path), userAgent: "martlet")
        return try await Self.with(configuration, logger: logger, body)
    }
}
