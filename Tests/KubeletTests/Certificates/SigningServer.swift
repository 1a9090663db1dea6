import APIServer
import Controllers
import Core
import Foundation
import Identity
import KubernetesAPI
import KubernetesClient
import Logging
import Store
import TestSupport
import Testing
import Transport
import TransportTestSupport
import Wire

/// An API server that takes bootstrap tokens, with the controllers that approve and sign certificates.
struct SigningServer: Sendable {
    let client: KubernetesClient
    let authority: CertificateAuthority
    let port: Int
    let scratch: String

    static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    static let token = "abcdef.0123456789abcdef"

    static func run(_ body: (SigningServer) async throws -> Void) async throws {
        let scratch = "/tmp/martlet-signing-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: scratch) }
        let now = SystemWallClock().now()
        let authority = try CertificateAuthority(commonName: "test", now: now)
        let store = try await StoreMember.open(dataDirectory: "\(scratch)/store", logger: Self.logger)
        let tls = try authority.serverTLS("apiserver", clients: .optional, now: now)
        var configuration = APIServer.Configuration(tls: tls)
        configuration.addresses = [.tcp(host: "127.0.0.1", port: 0)]
        configuration.takesBootstrapTokens = true
        configuration.enabledAdmissionPlugins = ["NodeRestriction"]
        let server = try APIServer(configuration: configuration, store: store, logger: Self.logger)
        guard case .tcp(_, let port) = try await server.bind().first else { throw OperationFailure("no address") }
        let admin = try authority.clientTLS("admin", groups: ["system:masters"], now: now)
        let client = try KubernetesClient(
            ClientConfiguration(endpoint: .tcp(host: "127.0.0.1", port: port), tls: admin, userAgent: "test"),
            logger: Self.logger
        )
        var manager = ControllerManager.Configuration(
            client: client,
            rootCAPEM: authority.certificatePEM,
            seed: 1,
            logger: Self.logger
        )
        manager.signingAuthority = authority
        let controllers = ControllerManager(manager)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await server.run() }
            group.addTask { try await controllers.run() }
            let outcome: Result<Void, any Error>
            do {
                let plane = SigningServer(client: client, authority: authority, port: port, scratch: scratch)
                try await plane.prepare()
                outcome = .success(try await body(plane))
            } catch {
                outcome = .failure(error)
            }
            group.cancelAll()
            while let result = await group.nextResult() { _ = result }
            try outcome.get()
        }
        await store.shutdown()
    }

    /// What `kubeadm init` leaves behind: who has the token may ask for a node's certificate, and gets it.
    private func prepare() async throws {
        try await eventually("the server must make what every cluster has") {
            (try? await self.client.get(CoreV1.Namespace.self, name: "kube-system")) != nil
        }
        try await self.client.create(
            CoreV1.Secret {
                $0.metadata.namespace = "kube-system"
                $0.metadata.name = "bootstrap-token-abcdef"
                $0.type = "bootstrap.kubernetes.io/token"
                let data = [
                    "token-id": "abcdef", "token-secret": "0123456789abcdef", "usage-bootstrap-authentication": "true",
                ]
                $0.data = data.mapValues { Array($0.utf8) }
            }
        )
        let role = "system:certificates.k8s.io:certificatesigningrequests"
        for (name, role, group) in [
            ("bootstrap", "system:node-bootstrapper", "system:bootstrappers"),
            ("approve", "\(role):nodeclient", "system:bootstrappers"),
            ("renew", "\(role):selfnodeclient", "system:nodes"),
        ] {
            try await self.client.create(
                RBACV1.ClusterRoleBinding {
                    $0.metadata.name = name
                    $0.roleRef = RBACV1.RoleRef {
                        $0.apiGroup = "rbac.authorization.k8s.io"
                        $0.kind = "ClusterRole"
                        $0.name = role
                    }
                    $0.subjects = [
                        RBACV1.Subject {
                            $0.apiGroup = "rbac.authorization.k8s.io"
                            $0.kind = "Group"
                            $0.name = group
                        }
                    ]
                }
            )
        }
    }

    /// Writes a kubeconfig with the token.
    func writeBootstrapKubeconfig(to path: String) throws {
        try Kubeconfig(
            clusterName: "c",
            cluster: .init(
                server: "https://127.0.0.1:\(self.port)",
                caPEM: self.authority.certificatePEM
            ),
            userName: "u",
            user: .init(token: Self.token)
        ).write(to: path)
    }

}

struct OperationFailure: Error, CustomStringConvertible {
    var description: String
    init(_ description: String) { self.description = description }
}
