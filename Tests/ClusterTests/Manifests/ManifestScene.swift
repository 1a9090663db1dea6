import APIServer
import Core
import Documents
import Foundation
import Identity
import KubernetesAPI
import KubernetesClient
import Linux
import Logging
import StateFiles
import Store
import TestSupport
import Testing
import Transport

@testable import DesiredObjects
@testable import Reporting

/// An API server in this process, and a directory for the manifests of the control planes `a` and `b`.
struct ManifestScene: Sendable {
    private static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    let root: String
    let client: KubernetesClient

    static func run(_ body: (ManifestScene) async throws -> Void) async throws {
        let root = FileManager.default.temporaryDirectory.appending(path: "manifests-\(UUID().uuidString)").path
        defer { try? Files.removeTree(root) }
        for name in ["a", "b"] { try Files.makeDirectories("\(root)/\(name)") }
        let now = SystemWallClock().now()
        let authority = try CertificateAuthority(commonName: "test", now: now)
        let profile = CertificateProfile(
            commonName: "admin",
            organizations: ["system:masters"],
            ipAddresses: ["127.0.0.1"],
            usages: [.server, .client]
        )
        let pair = try authority.issue(profile, now: now)
        var configuration = APIServer.Configuration(
            tls: TLSServerConfiguration(
                certificateChainPEM: pair.certificatePEM,
                privateKeyPEM: pair.privateKeyPEM,
                clientCAPEM: authority.certificatePEM,
                clientCertificates: .optional
            )
        )
        configuration.addresses = [.tcp(host: "127.0.0.1", port: 0)]
        let store = try await StoreMember.open(dataDirectory: "\(root)/store", logger: Self.logger)
        let server = try APIServer(configuration: configuration, store: store, logger: Self.logger)
        let tls = TLSClientConfiguration(
            trust: .authorities(pem: authority.certificatePEM),
            certificateChainPEM: pair.certificatePEM,
            privateKeyPEM: pair.privateKeyPEM
        )
        let endpoint = try #require(try await server.bind().first)
        let client = try KubernetesClient(
            ClientConfiguration(endpoint: endpoint, tls: tls, userAgent: "test"),
            logger: Self.logger
        )
        let scene = ManifestScene(root: root, client: client)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await server.run() }
            defer { group.cancelAll() }
            try await eventually { await scene.has("namespaces/default") }
            try await body(scene)
        }
        await store.shutdown()
    }

    /// Returns a node's reconciler, as after a start.
    func reconciler(of node: String = "a") -> ManifestReconciler {
        let path = "\(self.root)/\(node)"
        return ManifestReconciler(
            ManifestDirectory(path: path),
            record: NodeStateFile(path: "\(path).json"),
            nodeName: node,
            client: self.client,
            logger: Self.logger
        )
    }

    /// Restarts a node's reconciler, and lets it look until it has applied and pruned. Returns its findings.
    @discardableResult
    func settle(_ node: String = "a") async throws -> [String] {
        var reconciler = self.reconciler(of: node)
        for _ in 0..<ManifestReconciler.looksPerPass + 2 { try await reconciler.look() }
        return try NodeStateFile<ManifestRecord>(path: "\(self.root)/\(node).json").read()?.findings.map(\.what) ?? []
    }

    /// Writes a file of documents, with a modification time in seconds since the epoch.
    func write(_ path: String, _ documents: String..., modified: Double = 1000) throws {
        let path = "\(self.root)/\(path)"
        try documents.joined(separator: "\n---\n").write(toFile: path, atomically: true, encoding: .utf8)
        let date = Date(timeIntervalSince1970: modified)
        try FileManager.default.setAttributes([.modificationDate: date], ofItemAtPath: path)
    }

    /// Reads an object of the core group; nil if it is missing.
    func get(_ path: String) async -> JSONValue? { try? await self.client.json(APIRequest(path: "/api/v1/\(path)")) }

    /// True if an object of the core group exists, and is not being deleted.
    func has(_ path: String) async -> Bool {
        await self.get(path).map { $0["metadata"]?["deletionTimestamp"] == nil } ?? false
    }
}
