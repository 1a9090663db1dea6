internal import APIServer
internal import ClusterPKI
internal import Core
internal import Identity
internal import Linux
internal import NodeState
internal import Reporting
internal import Supervision

/// The tool that made a cluster which moves in.
enum KubernetesDistribution: String {
    case kubeadm, k3s
}

/// The CAs and service account keys of a kubeadm or k3s cluster, as the files of Martlet's `pki/`.
struct FormerKeys {
    let distribution: KubernetesDistribution
    /// The DNS names and IP addresses in the API server's certificate.
    let serverNames: [String]
    private let directory: String
    /// The texts by their names in `SharedKeys`.
    private var files: [String: String] = [:]

    /// Reads kubeadm's `pki` or k3s' `tls` directory, and checks that the keys can be used.
    init(directory: String, now: Instant) async throws {
        let isK3s = Files.exists("\(directory)/server-ca.crt")
        guard isK3s || Files.exists("\(directory)/ca.crt") else {
            throw BootstrapError(
                .badOption,
                "--pki \(directory) has neither kubeadm's ca.crt nor k3s' server-ca.crt: name /etc/kubernetes/pki, "
                    + "/var/lib/rancher/k3s/server/tls, or a copy of one of them"
            )
        }
        self.distribution = isK3s ? .k3s : .kubeadm
        self.directory = directory
        let server = try KeyFile.read("\(directory)/\(isK3s ? "serving-kube-apiserver" : "apiserver").crt")
            .map { try X509Certificate(pem: $0) }
        self.serverNames = server.map { $0.dnsNames + $0.ipAddresses } ?? []
        try self.add(.cluster, from: isK3s ? "server-ca" : "ca", now: now)
        try self.add(.frontProxy, from: isK3s ? "request-header-ca" : "front-proxy-ca", now: now)
        try self.add(.store, from: isK3s ? "etcd/server-ca" : "etcd/ca", now: now)
        if isK3s {
            // Martlet has one CA. The server CA signs from now on, and the client CA's certificates stay valid.
            let own = self.authorityBlocks
            let clients = PEMBlock.all(in: try self.required("client-ca.crt"))
            self.files["ca.crt"] = (own + clients.filter { !own.contains($0) }).map(\.text).joined()
        }
        try await self.addAccountKeys(signing: isK3s ? "service.key" : "sa.key", verifying: isK3s ? nil : "sa.pub")
    }

    private var authorityBlocks: [PEMBlock] { PEMBlock.all(in: self.files["ca.crt"] ?? "") }

    /// True if a CA bundle has a certificate for the key of one of these CAs.
    func sharesAuthority(with bundle: String) throws -> Bool {
        let own = Set(try PublicKeyPin.all(in: self.files["ca.crt"] ?? "").map(\.hash))
        return try PublicKeyPin.all(in: bundle).contains { own.contains($0.hash) }
    }

    /// Finds the EncryptionConfiguration. It prefers the one in the same copy of the former machine's files.
    /// - Parameter named: its path on the former machine, if that is known.
    func encryptionPath(named: String?) -> String? {
        let root = "/etc/kubernetes/"
        let copies =
            self.distribution == .k3s && named == nil
            ? ["../cred/encryption-config.json"]
            : [(root + "pki/", ""), (root, "../")].compactMap { prefix, relative in
                named.flatMap { $0.hasPrefix(prefix) ? relative + $0.dropFirst(prefix.count) : nil }
            }
        return (copies.map { "\(self.directory)/\($0)" } + [named].compactMap(\.self)).first(where: Files.exists)
    }

    /// Returns all keys of the new cluster.
    /// - Parameter encryptionPath: the former EncryptionConfiguration; nil for a new key.
    func shared(encryptionPath: String?) throws -> SharedKeys {
        var files = self.files
        files[ClusterLayout.encryptionName] =
            try encryptionPath.map { try RequiredFile.read($0, flag: "--encryption-provider-config") }
            ?? EncryptionFile.initial(secret: EncryptionKeys.secret())
        guard let keys = SharedKeys({ files[$0] }) else { preconditionFailure("all required keys have been read") }
        return keys
    }

    private mutating func add(_ kind: ClusterAuthority, from name: String, now: Instant) throws {
        let authority: CertificateAuthority
        // A cluster with an external etcd has no CA for it, or not its key. Only the control planes need that CA.
        if kind == .store, !Files.exists("\(self.directory)/\(name).key") {
            authority = try kind.makeSuccessor(now: now)
        } else {
            let certificate = try self.required("\(name).crt")
            let key = try self.required("\(name).key")
            do {
                authority = try CertificateAuthority(certificatePEM: certificate, privateKeyPEM: key)
            } catch {
                throw BootstrapError(.file, "\(self.directory)/\(name).crt and \(name).key: \(error)")
            }
        }
        guard authority.hasRoot else {
            let remedy = "append its issuer's certificate to a copy of the file"
            throw BootstrapError(.file, "\(self.directory)/\(name).crt is an intermediate CA: \(remedy)")
        }
        self.files["\(kind.rawValue).crt"] = authority.certificatePEM
        self.files["\(kind.rawValue).key"] = authority.privateKeyPEM
    }

    /// The first private key signs. Either file may have further keys, which verify the tokens from before a rotation.
    private mutating func addAccountKeys(signing: String, verifying: String?) async throws {
        let pem = try self.required(signing)
        let all = try [pem] + [verifying].compactMap { try $0.flatMap { try KeyFile.read("\(self.directory)/\($0)") } }
        do {
            let current = try await ServiceAccountKey(privateKeyPEM: pem)
            self.files["sa.key"] = current.privateKeyPEM
            self.files["sa.pub"] = current.publicKeyPEM
            let full = try await ServiceAccountKey(privateKeyPEM: pem, verification: all)
            guard full.jsonWebKeySet != current.jsonWebKeySet else { return }
            self.files[SharedKeys.previousAccountKeyName] = all.joined(separator: "\n")
        } catch {
            throw BootstrapError(.file, "\(self.directory)/\(signing): \(error)")
        }
    }

    private func required(_ name: String) throws -> String {
        guard let text = try KeyFile.read("\(self.directory)/\(name)") else {
            throw BootstrapError(.file, "\(self.directory)/\(name) is missing: copy it from a control plane")
        }
        return text
    }
}
