import Core
import Identity
import Linux
import Logging
import NIOCore
import Synchronization
import Testing
import Transport

@testable import Runtime

/// A registry and some nodes on loopback, each node with a store and a server of its own.
final class ImageScene {
    /// An image with one layer, which has no files so that it can be unpacked without privileges.
    struct Image {
        private(set) var layer: [UInt8]
        let config: [UInt8]

        /// - Parameter blob: the bytes that the manifest lists in the place of the layer that the configuration names.
        init(version: Int, blob: [UInt8]? = nil) {
            let content = [UInt8](repeating: 0, count: (600 + version) << 10)
            self.layer = blob ?? content
            let rootfs = #"{"diff_ids":["\#(ImageDigest(of: content))"]}"#
            self.config = Array(#"{"author":"\#(ImageDigest(of: self.layer))","rootfs":\#(rootfs)}"#.utf8)
        }

        /// Returns an image with this configuration, whose manifest lists other bytes as the layer.
        func twin(layer: [UInt8]) -> Image {
            var twin = self
            twin.layer = layer
            return twin
        }

        var manifest: [UInt8] {
            func descriptor(_ bytes: [UInt8]) -> String {
                #"{"digest":"\#(ImageDigest(of: bytes))","size":\#(bytes.count)}"#
            }
            let config = descriptor(self.config)
            let layer = descriptor(self.layer)
            return Array(#"{"schemaVersion":2,"config":\#(config),"layers":[\#(layer)]}"#.utf8)
        }

        var id: ImageDigest { ImageDigest(of: self.config) }
        var parts: [[UInt8]] { [self.manifest, self.config, self.layer] }
    }

    /// Serves one image under every tag. The repository `private` wants credentials.
    final class Registry: HTTPHandler {
        let image = Mutex<Image?>(nil)
        /// The kinds of content that it has sent.
        let sent = Mutex<[String]>([])

        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            let path = request.head.path
            let authorization = request.head.headers.first("authorization")
            guard !path.hasPrefix("/v2/private/") || authorization == ImageScene.credentials.authorization else {
                try? await response.respond(status: 401, headers: ["www-authenticate": "Basic realm=x"])
                return
            }
            let parts = zip(["manifest", "config", "layer"], self.image.withLock { $0?.parts ?? [] })
            let found = parts.first { path.contains("/manifests/") || path.hasSuffix(ImageDigest(of: $0.1).hex) }
            if let found { self.sent.withLock { $0.append(found.0) } }
            try? await response.respond(status: found == nil ? 404 : 200, body: found.map { ByteBuffer(bytes: $0.1) })
        }
    }

    /// Stands in for the kubelet's server.
    private struct Door: HTTPHandler {
        let server: ImageServer

        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            guard let client = request.peer.certificates.first.flatMap({ try? X509Certificate(der: $0) }) else {
                return
            }
            try? await self.server.answer(request, from: client.commonName, to: response)
        }
    }

    struct Node {
        var peer: ImagePeer
        let store: ImageStore
        let tls: TLSClientConfiguration
    }

    static let credentials = RegistryCredentials.basic(user: "ada", password: "secret")
    static var logger: Logger { Logger(label: "test") { _ in SwiftLogNoOpLogHandler() } }

    let registry = Registry()
    private(set) var host = ""
    /// The summary of the last pull.
    private(set) var summary: String?
    private let directory = "/tmp/martlet-sharing-\(RandomID.make().prefix(12))"
    private let authority: CertificateAuthority
    private var servers: [Task<Void, any Error>] = []

    init() async throws {
        self.authority = try CertificateAuthority(commonName: "cluster", now: SystemWallClock().now())
        self.host = try await self.serve(self.registry, tls: nil).description
    }

    deinit {
        for server in self.servers { server.cancel() }
        try? Files.removeTree(self.directory)
    }

    /// Returns what the registry has sent since the last call.
    func takeSent() -> [String] { self.registry.sent.withLock { exchange(&$0, with: []) } }

    func node(_ name: String, isControlPlane: Bool = false) async throws -> Node {
        let profile = CertificateProfile(
            commonName: name,
            dnsNames: [name],
            ipAddresses: [],
            usages: [.server, .client]
        )
        let pair = try self.authority.issue(profile, now: SystemWallClock().now())
        let store = try ImageStore(directory: "\(self.directory)/\(name)")
        let tls = TLSServerConfiguration(
            certificate: RenewableCertificate(chainPEM: pair.certificatePEM, privateKeyPEM: pair.privateKeyPEM),
            clientCAPEM: self.authority.certificatePEM,
            clientCertificates: .optional
        )
        let endpoint = try await self.serve(Door(server: ImageServer(store, logger: Self.logger)), tls: tls)
        return Node(
            peer: ImagePeer(name: name, endpoint: endpoint, isControlPlane: isControlPlane, isTrusted: isControlPlane),
            store: store,
            tls: TLSClientConfiguration(
                trust: .authorities(pem: self.authority.certificatePEM),
                certificateChainPEM: pair.certificatePEM,
                privateKeyPEM: pair.privateKeyPEM
            )
        )
    }

    func add(_ image: Image, as name: String, to node: Node) async throws {
        let layout = "\(self.directory)/layout-\(RandomID.make())"
        try Files.makeDirectories("\(layout)/blobs/sha256")
        for part in image.parts { try Files.write(part, to: "\(layout)/blobs/sha256/\(ImageDigest(of: part).hex)") }
        let index = #"{"schemaVersion":2,"manifests":[{"digest":"\#(ImageDigest(of: image.manifest))","size":1}]}"#
        try Files.write(Array(index.utf8), to: "\(layout)/index.json")
        _ = try await node.store.importImages(from: layout, name: "\(self.host)/\(name)")
    }

    /// Returns a node's settings, with timeouts that a busy machine does not reach.
    func settings(of node: Node, beside others: [Node], mode: ImageSharing = .auto) -> ImagePeers {
        let peers = others.map(\.peer)
        var settings = ImagePeers(mode: mode, nodeName: node.peer.name, tls: node.tls, list: { peers }) { _, _ in }
        settings.searchTimeout = .seconds(120)
        settings.idleTimeout = .seconds(120)
        return settings
    }

    /// Pulls an image, and returns its ID.
    @discardableResult
    func pull(
        _ name: String,
        on node: Node,
        beside others: [Node] = [],
        always: Bool = false,
        credentials: RegistryCredentials? = nil
    ) async throws -> ImageDigest {
        let settings = self.settings(of: node, beside: others)
        let peers = PeerClient(settings, resolvesNames: !always, clock: SystemWallClock(), logger: Self.logger)
        defer { self.summary = peers.summary(of: name) }
        return try await node.store.pull(
            "\(self.host)/\(name)",
            from: RegistryHosts(),
            credentials: credentials,
            peers: peers,
            logger: Self.logger
        ).id
    }

    private func serve(_ handler: some HTTPHandler, tls: TLSServerConfiguration?) async throws -> HTTPEndpoint {
        let addresses = [HTTPEndpoint.tcp(host: "127.0.0.1", port: 0)]
        let server = try HTTPServer(addresses: addresses, tls: tls, logger: Self.logger, handler: handler)
        let endpoint = try #require(try await server.bind().first)
        self.servers.append(Task { try await server.run() })
        return endpoint
    }
}
