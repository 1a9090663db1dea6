internal import APIServer
internal import Core
package import Logging
package import Reporting
package import Settings
package import Store
package import Supervision
internal import Transport

/// An etcd cluster that holds the objects in place of the built-in store.
package struct ExternalStore: SettingsSection {
    /// The etcd key with the number by which `ShiftedStore` raises the revisions, if the objects were moved there.
    package static let shiftKey = Array("/martlet/revision-shift".utf8)

    @Setting(
        "URLs of an etcd cluster to use instead of the built-in store.",
        flag: "etcd-servers",
        traits: .neverEmpty,
        rule: SettingRule { texts in
            let urls = texts.compactMap { HTTPURL(origin: $0) }
            guard urls.count == texts.count else { return "is not a URL of scheme, host and port" }
            return Set(urls.map(\.isSecure)).count < 2 ? nil : "must be all http or all https"
        }
    )
    package var servers: [String] = []
    @Setting("CA bundle for verifying etcd (PEM).", flag: "etcd-cafile", traits: .file) var caFile: String?
    @Setting("Client certificate for etcd (PEM).", flag: "etcd-certfile", traits: .file) var certFile: String?
    @Setting("Private key of that certificate.", flag: "etcd-keyfile", traits: .file) var keyFile: String?

    private var isSecure: Bool { self.servers.first.flatMap { HTTPURL(origin: $0) }?.isSecure == true }

    package func validate(_ problems: inout SettingProblems) {
        for setting in [self.$caFile, self.$certFile, self.$keyFile] where setting.isSet && !self.isSecure {
            problems.add(setting, "needs \(self.$servers) with https")
        }
        if self.isSecure, self.caFile == nil { problems.add(self.$servers, "needs \(self.$caFile)") }
    }

    /// The store's name in messages.
    package var name: String { "the etcd at \(self.servers.joined(separator: ", "))" }

    /// Returns a client whose certificate is reloaded by `files`. The caller must shut it down.
    /// - Parameter urls: the servers to use; nil for all.
    package func client(of urls: [String]? = nil, _ files: CertificateFiles, logger: Logger) throws -> EtcdStore {
        let endpoints = (urls ?? self.servers).compactMap { HTTPURL(origin: $0)?.endpoint }
        return try EtcdStore(endpoints: endpoints, tls: self.tls(files), logger: logger)
    }

    /// Throws if a file that the settings name is missing.
    func checkFiles() throws { _ = try self.tls(CertificateFiles(Logger(label: "martlet"))) }

    private func tls(_ files: CertificateFiles) throws -> TLSClientConfiguration? {
        guard self.isSecure else { return nil }
        let authority = try RequiredFile.read(self.caFile, flag: self.$caFile.flag)
        var tls = TLSClientConfiguration(trust: .authorities(pem: authority))
        guard self.certFile != nil || self.keyFile != nil else { return tls }
        tls.certificate = try files.certificate(
            (self.certFile, self.$certFile.flag),
            key: (self.keyFile, self.$keyFile.flag)
        )
        return tls
    }

    /// Runs `body` with the cache that an API server reads from and the client below it, and then closes both.
    /// - Parameter prepare: called first.
    package func run(
        _ files: CertificateFiles,
        logger: Logger,
        preparing prepare: (EtcdStore) async throws -> Void = { _ in },
        _ body: (any KeyValueStore, EtcdStore) async throws -> Void
    ) async throws {
        let etcd = try self.client(files, logger: logger)
        try await withCleanup(etcd.shutdown) {
            try await prepare(etcd)
            let shift = try await self.shift(of: etcd)
            let base: any KeyValueStore = shift == 0 ? etcd : ShiftedStore(etcd, by: shift)
            let store = CachedStore(base, start: APIServer.keys.start, end: APIServer.keys.end, logger: logger)
            try await store.run { try await body(store, etcd) }
        }
    }

    /// Returns the number by which an etcd's revisions are shown higher.
    package func shift(of etcd: any KeyValueStore) async throws -> Int64 {
        guard let text = try await etcd.get(Self.shiftKey).value?.value else { return 0 }
        guard let shift = Int64(String(decoding: text, as: UTF8.self)), (0..<1 << 62).contains(shift) else {
            throw BootstrapError(.badOption, "\(self.name) has a damaged /martlet/revision-shift: restore its snapshot")
        }
        return shift
    }

    /// Returns the error for an etcd that was restored under a running cluster, whose caches are then wrong.
    package func wentBack(from known: Int64, to revision: Int64) -> BootstrapError {
        let remedy = "restart Martlet on all nodes, and the pods that watch the API"
        return BootstrapError(.notReady, "\(self.name) went back from revision \(known) to \(revision): \(remedy)")
    }

    /// Marks an empty etcd as this cluster's. Two clusters with different CAs in one etcd would ruin each other.
    /// - Parameters:
    ///   - id: an identifier that all control planes of this cluster share, and that no other cluster has.
    ///   - isNew: false if the cluster has had objects before.
    /// - Throws: `BootstrapError` if the etcd has another cluster's objects, or has lost this one's.
    package func claim(_ store: any KeyValueStore, id: String, isNew: Bool) async throws {
        let own = StoreOwner(id)
        var owner = try await StoreOwner.read(from: store)
        let keys = APIServer.keys
        if isNew, owner == nil, try await store.count(start: keys.start, end: keys.end, revision: 0) == 0 {
            _ = try await store.put(StoreOwner.key, own.bytes, expectedModRevision: 0, lease: 0)
            owner = try await StoreOwner.read(from: store)
        }
        guard owner != own else { return }
        if let owner, owner.clusterID == id {
            let remedy =
                "there, run `martlet move-store` again if it has not finished; any other control plane joins anew with "
                + "the line of \(command: .uploadCertificates)"
            throw BootstrapError(.badOption, "\(self.name) \(owner.state.words): \(remedy)")
        }
        guard isNew else {
            let remedy = "restore this cluster's snapshot into it, or correct --etcd-servers"
            throw BootstrapError(.badOption, "\(self.name) does not hold this cluster's objects: \(remedy)")
        }
        throw BootstrapError(
            .badOption,
            "\(self.name) holds another cluster. To add a control plane to that one, run \(command: .reset) and "
                + "`martlet join --control-plane` here. A new cluster needs an etcd of its own"
        )
    }
}
