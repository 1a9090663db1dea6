internal import APIServer
package import ArgumentParser
internal import Core
package import Logging
package import Store
internal import Transport

/// An etcd cluster that holds the objects in place of the built-in store.
package struct ExternalStore: Hashable, Sendable {
    /// The flags of kube-apiserver that name an etcd cluster and the credentials for it.
    package struct Flags: ParsableArguments {
        /// The URLs of the etcd servers, separated by commas.
        @Option(help: "URLs of an etcd cluster to use instead of the built-in store, separated by commas.")
        package var etcdServers: String?
        @Option(help: "CA bundle for verifying etcd (PEM).") var etcdCafile: String?
        @Option(help: "Client certificate for etcd (PEM).") var etcdCertfile: String?
        @Option(help: "Private key for --etcd-certfile.") var etcdKeyfile: String?

        /// Creates the flags for the argument parser to fill in.
        package init() {}

        /// Returns the etcd cluster that the flags name, or nil if they name none. Throws if they are inconsistent.
        package func store() throws -> ExternalStore? {
            let texts = (self.etcdServers ?? "").split(separator: ",").map(String.init)
            let urls = try texts.map { text in
                if let url = HTTPURL(origin: text) { return url }
                throw BootstrapError(.badOption, "--etcd-servers: \(text) is not a URL of scheme, host and port")
            }
            guard Set(urls.map(\.isSecure)).count < 2 else {
                throw BootstrapError(.badOption, "--etcd-servers must be all http or all https")
            }
            let isSecure = urls.first?.isSecure == true
            guard isSecure || (self.etcdCafile ?? self.etcdCertfile ?? self.etcdKeyfile) == nil else {
                let flags = "--etcd-cafile, --etcd-certfile and --etcd-keyfile"
                throw BootstrapError(.badOption, "\(flags) need --etcd-servers with https")
            }
            guard !urls.isEmpty else { return nil }
            return ExternalStore(
                urls: texts,
                isSecure: isSecure,
                authorityPath: self.etcdCafile,
                certificatePath: self.etcdCertfile,
                keyPath: self.etcdKeyfile
            )
        }
    }

    /// The etcd key that records which cluster owns the etcd.
    private static let ownerKey = Array("/martlet/cluster-id".utf8)

    let urls: [String]
    let isSecure: Bool
    let authorityPath: String?
    let certificatePath: String?
    let keyPath: String?

    /// The store's name in messages.
    var name: String { "the etcd at \(self.urls.joined(separator: ", "))" }

    /// Returns a client whose certificate is reloaded by `files`. The caller must shut it down.
    /// - Parameter urls: the servers to use; nil for all.
    func client(of urls: [String]? = nil, _ files: CertificateFiles, logger: Logger) throws -> EtcdStore {
        let endpoints = (urls ?? self.urls).compactMap { HTTPURL(origin: $0)?.endpoint }
        return try EtcdStore(endpoints: endpoints, tls: self.tls(files), logger: logger)
    }

    /// Throws if a file that the flags name is missing.
    func checkFiles() throws { _ = try self.tls(CertificateFiles(Logger(label: "martlet"))) }

    private func tls(_ files: CertificateFiles) throws -> TLSClientConfiguration? {
        guard self.isSecure else { return nil }
        let authority = try RequiredFile.read(self.authorityPath, flag: "--etcd-cafile")
        var tls = TLSClientConfiguration(trust: .authorities(pem: authority))
        guard self.certificatePath != nil || self.keyPath != nil else { return tls }
        tls.certificate = try files.certificate(
            (self.certificatePath, "--etcd-certfile"),
            key: (self.keyPath, "--etcd-keyfile")
        )
        return tls
    }

    /// Runs `body` with the cache that an API server reads from and the client below it, and then closes both.
    package func run(
        _ files: CertificateFiles,
        logger: Logger,
        preparing prepare: (EtcdStore) async throws -> Void = { _ in },
        _ body: (any KeyValueStore, EtcdStore) async throws -> Void
    ) async throws {
        let etcd = try self.client(files, logger: logger)
        var failure: (any Error)?
        do {
            try await prepare(etcd)
            let store = CachedStore(etcd, start: APIServer.keys.start, end: APIServer.keys.end, logger: logger)
            try await store.run { try await body(store, etcd) }
        } catch {
            failure = error
        }
        await etcd.shutdown()
        if let failure { throw failure }
    }

    /// Returns the error for an etcd that was restored under a running cluster, whose caches are then wrong.
    func wentBack(from known: Int64, to revision: Int64) -> BootstrapError {
        let remedy = "restart Martlet on all nodes, and the pods that watch the API"
        return BootstrapError(.notReady, "\(self.name) went back from revision \(known) to \(revision): \(remedy)")
    }

    /// Marks an empty etcd as this cluster's. Two clusters with different CAs in one etcd would ruin each other.
    /// - Parameters:
    ///   - id: an identifier that all control planes of this cluster share, and that no other cluster has.
    ///   - isNew: false if the cluster has had objects before.
    /// - Throws: `BootstrapError` if the etcd has another cluster's objects, or has lost this one's.
    func claim(_ store: any KeyValueStore, id: String, isNew: Bool) async throws {
        let own = Array(id.utf8)
        var owner = try await store.get(Self.ownerKey).value?.value
        let keys = APIServer.keys
        if isNew, owner == nil, try await store.count(start: keys.start, end: keys.end, revision: 0) == 0 {
            _ = try await store.put(Self.ownerKey, own, expectedModRevision: 0, lease: 0)
            owner = try await store.get(Self.ownerKey).value?.value
        }
        guard owner != own else { return }
        guard isNew else {
            let remedy = "restore this cluster's snapshot into it, or correct --etcd-servers"
            throw BootstrapError(.badOption, "\(self.name) does not hold this cluster's objects: \(remedy)")
        }
        throw BootstrapError(
            .badOption,
            "\(self.name) holds another cluster. To add a control plane to that one, run `martlet reset` and "
                + "`martlet join --control-plane` here. A new cluster needs an etcd of its own"
        )
    }
}
