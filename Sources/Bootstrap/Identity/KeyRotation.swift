internal import APIServer
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Wire

/// The end of a node's life because its CA bundle has changed.
struct AuthorityRotated: Error, CustomStringConvertible {
    var description: String { "the cluster's CA was rotated" }
}

/// Changes `SharedKeys` on all nodes of a running cluster, one generation at a time.
///
/// A generation is published in a ConfigMap, sealed under a key that follows from the store's CA key, which only
/// control planes have. Each node says in annotations what it uses, and nothing is published before all use the last.
struct KeyRotation: Sendable {
    static let configMap = ObjectKey(namespace: "kube-system", name: "martlet-keys")
    /// The SHA-256 of the CA bundle that a node trusts, once its certificates are from the first CA in it.
    static let bundleAnnotation = "martlet.io/ca-bundle"
    /// The generation of a control plane's shared keys.
    static let generationAnnotation = "martlet.io/keys-generation"
    private static let timeout = Duration.seconds(90)

    /// A step in the rotation of the cluster's CA.
    enum Stage: Int, CaseIterable {
        /// The new CA is trusted, and the old one still signs.
        case trust = 1
        /// The new CA signs, and the old one is still trusted.
        case sign
        /// The old CA is no longer trusted.
        case retire
    }

    private let options: ClusterOptions
    private let logger = Logger(label: "martlet")

    init(_ options: ClusterOptions) throws {
        guard options.endpoint != nil else {
            let remedy = "`martlet stop` and `martlet init` make it one, with all its objects"
            throw BootstrapError(.badOption, "this needs a cluster of `martlet init`: \(remedy)")
        }
        self.options = options
    }

    /// Adds a key for secrets that only decrypts, and then makes it the primary one; returns the new keys' names.
    func rotateEncryptionKey() async throws -> [String] {
        var keys = try await self.settledKeys()
        let (yaml, secret) = (keys.files[SharedKeys.encryptionName] ?? "", EncryptionKeys.secret())
        var names: [String] = []
        for isPrimary in [false, true] {
            let rotated = try EncryptionFile.rotated(yaml, isPrimary: isPrimary) { secret }
            (keys.files[SharedKeys.encryptionName], names) = rotated
            try await self.publish(&keys)
        }
        return names
    }

    /// Carries out the next stage of the CA's rotation, and returns it.
    func advanceAuthority(now: Instant) async throws -> Stage {
        var keys = try await self.settledKeys()
        let stage = try Self.advance(&keys.files, now: now)
        try await self.publish(&keys)
        return stage
    }

    /// Changes the files by one stage. The first CA of `ca.crt` is the one that signs.
    static func advance(_ files: inout [String: String], now: Instant) throws -> Stage {
        let bundle = try PublicKeyPin.all(in: files["ca.crt"] ?? "").map(\.certificatePEM)
        let signer = bundle.first ?? ""
        if files.removeValue(forKey: "ca-previous.crt") != nil {
            files["ca.crt"] = signer
            return .retire
        }
        if let next = files.removeValue(forKey: "ca-next.crt") {
            files["ca.key"] = files.removeValue(forKey: "ca-next.key")
            (files["ca.crt"], files["ca-previous.crt"]) = (next + signer, signer)
            return .sign
        }
        guard bundle.count == 1 else {
            throw BootstrapError(.badOption, "ca.crt is a bundle of your own: only its issuer can replace that CA")
        }
        let next = try ClusterAuthority.cluster.makeSuccessor(now: now)
        (files["ca-next.crt"], files["ca-next.key"]) = (next.certificatePEM, next.privateKeyPEM)
        files["ca.crt"] = signer + next.certificatePEM
        return .trust
    }

    /// This machine's keys, once all nodes use them.
    private func settledKeys() async throws -> SharedKeys {
        let keys = try SharedKeys(directory: ClusterLayout(self.options).pki)
        try await self.waitForNodes(toUse: keys, otherwise: "nothing was changed")
        return keys
    }

    private func publish(_ keys: inout SharedKeys) async throws {
        keys.generation += 1
        let key = CertificateKey(derivedFrom: keys.files["etcd/ca.key"] ?? "")
        var wanted = CoreV1.ConfigMap()
        (wanted.metadata.namespace, wanted.metadata.name) = (Self.configMap.namespace, Self.configMap.name)
        wanted.binaryData = try keys.sealed(with: key)
        try await self.withClient { [wanted, generation = keys.generation] client in
            try await UploadedCertificates.delete(client)
            let kept = try await DefaultObjects.keep(wanted, client, cache: nil) { found in
                var next = found
                let isAhead = SharedKeys(found, sealedWith: key)?.generation ?? 0 >= generation
                if !isAhead { next.binaryData = wanted.binaryData }
                return next
            }
            guard kept.binaryData == wanted.binaryData else {
                throw BootstrapError(.notReady, "another rotation is under way: run this command again")
            }
        }
        try await self.waitForNodes(toUse: keys, otherwise: "they follow when they are back")
    }

    private func waitForNodes(toUse keys: SharedKeys, otherwise consequence: String) async throws {
        let wanted = [
            Self.bundleAnnotation: HashName.sha256(keys.authorityPEM), Self.generationAnnotation: "\(keys.generation)",
        ]
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.timeout
        while true {
            var problem: String
            do {
                // With a new client each time: the API server starts anew, and the kubeconfig changes.
                let behind = try await self.withClient { try await $0.list(CoreV1.Node.self).items }.filter { node in
                    wanted.contains { node.metadata.annotations[$0.key] ?? $0.value != $0.value }
                }
                if behind.isEmpty { return }
                let names = behind.map(\.metadata.name).joined(separator: ", ")
                problem = "the nodes \(names) use other keys: start them, or delete their Nodes"
            } catch {
                problem = "\(error)"
            }
            guard clock.steady() < deadline else { throw BootstrapError(.notReady, "\(problem); \(consequence)") }
            try await clock.sleep(for: .milliseconds(250))
        }
    }

    private func withClient<Result: Sendable>(
        _ body: @escaping @Sendable (KubernetesClient) async throws -> Result
    ) async throws -> Result {
        try await KubernetesClient.with(kubeconfig: self.options.kubeconfigPath, logger: self.logger, body)
    }
}
