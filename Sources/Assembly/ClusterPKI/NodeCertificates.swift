internal import Core
internal import DesiredObjects
internal import Identity
internal import KubernetesClient
internal import Linux
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting

/// The certificates of this machine's node, as `martlet certs` shows and changes them.
package struct NodeCertificates {
    private let options: ClusterOptions

    /// Refers to the certificates in the node's data directory.
    package init(_ options: ClusterOptions) { self.options = options }

    /// A table of the certificates and CAs with the times at which they expire, headings included.
    package var expirationRows: [[String]] {
        let options = self.options
        let pki = ClusterLayout(options).pki
        var rows = [["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY"]]
        if options.isWorker {
            rows += ["kubelet-client", "kubelet-server"].map {
                [$0] + Self.expiration("\(pki)/\($0)-current.pem") + [ClusterAuthority.cluster.rawValue]
            }
        } else {
            rows += ClusterCertificate.all.map {
                [$0.path] + Self.expiration("\(pki)/\($0.path).crt") + [$0.authority.rawValue]
            }
            rows += [[], ["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME"]]
            rows += ClusterAuthority.allCases.map { [$0.rawValue] + Self.expiration("\(pki)/\($0.rawValue).crt") }
        }
        return rows
    }

    /// The times between which the certificates and CAs are valid. Missing ones are left out.
    package var validities: [CertificateValidity] {
        let isWorker = self.options.isWorker
        let own = isWorker ? ["kubelet-client", "kubelet-server"] : ClusterCertificate.all.map(\.path)
        return (own + ClusterAuthority.allCases.map(\.rawValue)).compactMap { name in
            let file = name + (isWorker && own.contains(name) ? "-current.pem" : ".crt")
            guard let pem = Files.line("\(ClusterLayout(self.options).pki)/\(file)"),
                let certificate = try? X509Certificate(pem: pem)
            else { return nil }
            let start = certificate.notBefore.secondsSinceEpoch
            let end = certificate.notAfter.secondsSinceEpoch
            return .init(name: name, isAuthority: !own.contains(name), notBefore: start, notAfter: end)
        }
    }

    private static func expiration(_ path: String) -> [String] {
        guard let end = Files.line(path).flatMap({ try? X509Certificate(pem: $0) })?.notAfter else {
            return ["<missing>", ""]
        }
        let rest = end.secondsSinceEpoch - SystemWallClock().now().secondsSinceEpoch
        return [TimeText.encode(seconds: end.secondsSinceEpoch), rest < 0 ? "<expired>" : TextColumns.age(rest)]
    }

    /// Issues the named certificates anew, or all of them for the name `all`, and prints a line for each.
    /// - Throws: `BootstrapError` on a worker, for an unknown name, or if the keys of the CAs are missing.
    package func renew(_ names: [String], logger: Logger) async throws {
        let options = self.options
        guard !options.isWorker else {
            throw BootstrapError(.badOption, "a worker renews its certificates itself, and when it joins again")
        }
        let chosen = try names.flatMap { name in
            let found = ClusterCertificate.all.filter { name == "all" || $0.path == name }
            if !found.isEmpty { return found }
            throw BootstrapError(
                .badOption,
                "there is no certificate \(name): see \(command: .listCertificates)"
            )
        }
        // This throws if the CA keys are missing, in which case `prepare` would create a new CA.
        _ = try SharedKeys(directory: ClusterLayout(options).pki)
        let now = SystemWallClock().now()
        let identity = try await ClusterIdentity.prepare(options, now: now, logger: logger)
        for certificate in chosen {
            try identity.reissue(certificate, now: now)
            Console().line("certificate \(certificate.path) renewed")
        }
        try identity.writeKubeconfig()
    }

    /// Uploads the shared keys for two hours, encrypted with the certificate key, or with a random one for nil.
    /// - Returns: the arguments of `martlet` with which a further control plane joins.
    package func upload(key certificateKey: String?, logger: Logger) async throws -> [String] {
        let options = self.options
        let keys = try SharedKeys(directory: ClusterLayout(options).pki)
        let key = try certificateKey.map(CertificateKey.parse) ?? CertificateKey()
        let record = try BootstrapToken.Record(token: nil, ttl: "2h", description: "For control planes.")
        let command = try await KubernetesClient.with(kubeconfig: options.kubeconfig, logger: logger) {
            client in
            // A cluster that nobody can join is refused before anything is uploaded.
            _ = try await ClusterInfo(client)
            try await UploadedCertificates.upload(keys, sealedWith: key, client)
            try await client.create(record.secret)
            return try await ClusterInfo.joinCommand(for: record, client)
        }
        return command + UploadedCertificates.joinFlags(key)
    }
}

/// The validity of a certificate of this node or of a CA, in seconds since the epoch.
package struct CertificateValidity: Codable, Sendable {
    package var name: String
    package var isAuthority = false
    package var notBefore: Int64
    package var notAfter: Int64
}
