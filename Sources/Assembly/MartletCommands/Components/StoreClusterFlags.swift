internal import ArgumentParser
internal import Core
internal import Reporting
internal import Store
internal import Supervision
internal import Transport

/// etcd's flags for members and their peers. Without any of them, the store is a single member with no peer listener.
struct StoreClusterFlags: ParsableArguments {
    @Option(help: "Listen URLs for peers, separated by commas.")
    var listenPeerUrls: String?
    @Option(help: "Peer URLs advertised to the other members; by default --listen-peer-urls.")
    var initialAdvertisePeerUrls: String?
    @Option(help: "Initial cluster members: name=URL,name=URL.")
    var initialCluster: String?
    @Option(help: "new: set the cluster up; existing: join it.")
    var initialClusterState = "new"
    @Option(help: "Cluster token, which tells apart clusters with the same addresses.")
    var initialClusterToken = "etcd-cluster"
    @Option(help: "Raft heartbeat interval in milliseconds.")
    var heartbeatInterval = 100
    @Option(help: "Raft election timeout in milliseconds.")
    var electionTimeout = 1000
    @Option(help: "Peer TLS certificate (PEM).") var peerCertFile: String?
    @Option(help: "Private key for --peer-cert-file.") var peerKeyFile: String?
    @Option(help: "CA bundle for verifying peers (PEM).") var peerTrustedCaFile: String?
    @Flag(help: "Refuse peers without a certificate.") var peerClientCertAuth = false

    /// True if the flags configure clustering, so there may be other members.
    private var isMeant: Bool { self.initialCluster != nil || self.listenPeerUrls != nil }

    private static let defaultURL = "http://localhost:2380"

    /// The peer listen URLs.
    func listeners() throws -> [HTTPURL] {
        guard self.isMeant else { return [] }
        return try Self.list(self.listenPeerUrls ?? Self.defaultURL).map { try HTTPURL(flag: $0) }
    }

    /// Returns the TLS configuration of the peer listener; nil unless it is needed.
    func serverTLS(isNeeded: Bool, _ files: CertificateFiles) throws -> TLSServerConfiguration? {
        guard isNeeded else { return nil }
        return TLSServerConfiguration(
            certificate: try self.certificate(files),
            clientCAPEM: try self.peerTrustedCaFile.map { try RequiredFile.read($0, flag: "--peer-trusted-ca-file") },
            clientCertificates: self.peerClientCertAuth ? .required : .optional
        )
    }

    /// Returns the cluster's configuration; nil for a single member.
    func configuration(
        name: String,
        clientURLs: [String],
        _ files: CertificateFiles
    ) throws -> StoreClusterConfiguration? {
        guard self.isMeant else { return nil }
        let listened = Self.list(self.listenPeerUrls ?? Self.defaultURL)
        let peerURLs = self.initialAdvertisePeerUrls.map(Self.list) ?? listened
        for url in peerURLs where HTTPURL(origin: url) == nil {
            throw BootstrapError(
                .badOption,
                "--initial-advertise-peer-urls: \(url) is not a URL of scheme, host and port"
            )
        }
        let members = try self.initialCluster.map(Self.members) ?? [.init(name: name, peerURLs: peerURLs)]
        var cluster = StoreClusterConfiguration(
            name: name,
            peerURLs: peerURLs,
            clientURLs: clientURLs,
            initialMembers: members
        )
        switch self.initialClusterState {
        case "new": cluster.isNew = true
        case "existing": cluster.isNew = false
        default:
            throw BootstrapError(
                .badOption,
                "--initial-cluster-state is \(self.initialClusterState): must be new or existing"
            )
        }
        guard self.heartbeatInterval > 0, self.electionTimeout / 5 >= self.heartbeatInterval else {
            let heartbeat = "--heartbeat-interval[\(self.heartbeatInterval)ms]"
            throw BootstrapError(
                .badOption,
                "--election-timeout[\(self.electionTimeout)ms] should be at least as 5 times as \(heartbeat)"
            )
        }
        guard self.electionTimeout <= 50_000 else {
            throw BootstrapError(.badOption, "--election-timeout \(self.electionTimeout) is above 50000")
        }
        cluster.heartbeatInterval = .milliseconds(self.heartbeatInterval)
        cluster.electionTimeout = .milliseconds(self.electionTimeout)
        cluster.token = self.initialClusterToken
        cluster.tls = try self.clientTLS(isNeeded: peerURLs.contains { $0.hasPrefix("https://") }, files)
        return cluster
    }

    private func clientTLS(isNeeded: Bool, _ files: CertificateFiles) throws -> TLSClientConfiguration? {
        guard isNeeded else { return nil }
        let authority = try self.peerTrustedCaFile.map { try RequiredFile.read($0, flag: "--peer-trusted-ca-file") }
        var tls = TLSClientConfiguration(trust: authority.map { .authorities(pem: $0) } ?? .system)
        tls.certificate = try self.certificate(files)
        return tls
    }

    private func certificate(_ files: CertificateFiles) throws -> RenewableCertificate {
        try files.certificate((self.peerCertFile, "--peer-cert-file"), key: (self.peerKeyFile, "--peer-key-file"))
    }

    private static func list(_ text: String) -> [String] {
        text.split(separator: ",").map(String.init)
    }

    /// Reads `a=URL,a=URL,b=URL`.
    private static func members(_ text: String) throws -> [StoreClusterConfiguration.InitialMember] {
        do throws(StoreError) {
            return try StoreClusterConfiguration.initialMembers(in: text)
        } catch {
            throw BootstrapError(.badOption, "--initial-cluster: \(error.message)")
        }
    }
}
