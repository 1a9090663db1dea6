internal import APIServer
internal import Core
internal import DesiredObjects
internal import Documents
internal import Glibc
internal import Identity
internal import KubernetesAPI
package import KubernetesClient
internal import Logging
package import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting

/// The error that restarts a node's components because a CA bundle or the service account keys have changed.
package struct AuthorityRotated: Error, CustomStringConvertible {

    package init() {}
    package var description: String { "the cluster's keys were rotated" }
}

/// Changes `SharedKeys` on all nodes of a running cluster, one generation at a time.
///
/// A generation is published in a ConfigMap, encrypted with a key that is derived from the store's CA key, which only
/// control planes have. Each node reports in annotations which keys it uses, and a generation is published only when
/// all nodes use the previous one.
package struct KeyRotation: Sendable {
    package static let configMap = ObjectKey(namespace: "kube-system", name: "martlet-keys")
    /// The Node annotation with the SHA-256 of the CA bundle that the node trusts. It is set once the node's
    /// certificates are signed by the first CA in that bundle.
    package static let bundleAnnotation = "martlet.io/ca-bundle"
    /// The Node annotation with the generation of a control plane's shared keys.
    package static let generationAnnotation = "martlet.io/keys-generation"
    private static let timeout = Duration.seconds(90)
    /// The time after which a person at a terminal is told what the command waits for.
    private static let silenceMax = Duration.seconds(10)
    private static let afterPublishing = "nodes follow when they are back: run this command again to finish"

    /// A CA or key that is rotated in stages. The value names it in the ConfigMap's annotations.
    package enum Subject: String, CaseIterable {
        case clusterAuthority = "ca"
        case storeAuthority = "store-ca"
        case serviceAccountKey = "sa-key"

        /// The kind of operation that rotates it.
        package var operation: OperationEntry.Kind {
            switch self {
            case .clusterAuthority: .caRotation
            case .storeAuthority: .storeCARotation
            case .serviceAccountKey: .accountKeyRotation
            }
        }

        /// The annotation that marks a stage from its publication until it is reported, as `STAGE GENERATION`.
        fileprivate var annotation: String { "martlet.io/unfinished-\(self.rawValue)" }
    }

    /// A step in the rotation of a `Subject`.
    package enum Stage: Int, CaseIterable {
        /// The new key is trusted, and the old one still signs.
        case trust = 1
        /// The new key signs, and the old one is still trusted.
        case sign
        /// The old key is no longer trusted.
        case retire
    }

    private let options: ClusterOptions
    private let logger = Logger(label: "martlet")

    /// Prepares a rotation from this node. Throws `BootstrapError` if the node cannot rotate keys.
    package init(_ options: ClusterOptions) throws {
        guard options.isMultiNode else {
            let isNamed = NamedClusterRecord.current != nil
            let steps = isNamed ? "\(command: .up(.oneNode)) makes" : "\(command: .stop()) and `martlet init` make"
            let remedy = "\(steps) it one, with all its objects"
            throw BootstrapError(.badOption, "this needs a cluster of `martlet init`: \(remedy)")
        }
        // This fails at once on a worker, which would otherwise wait for keys that it never gets.
        _ = try SharedKeys(directory: ClusterLayout(options).pki)
        self.options = options
    }

    /// Adds a key for secrets that only decrypts, and then makes it the primary one; returns the new keys' names.
    func rotateEncryptionKey(as operation: NodeOperation) async throws -> [String] {
        var keys = try await self.settledKeys()
        let yaml = keys.files[ClusterLayout.encryptionName] ?? ""
        let secret = EncryptionKeys.secret()
        var names: [String] = []
        for isPrimary in [false, true] {
            let rotated = try EncryptionFile.rotated(yaml, isPrimary: isPrimary) { secret }
            var files = keys.files
            (files[ClusterLayout.encryptionName], names) = rotated
            try await operation.begin(isPrimary ? "make the new key primary" : "add the new key")
            keys = try await self.publish(files, after: keys)
        }
        return names
    }

    /// Carries out the next stage of a rotation, or finishes one that was interrupted, and calls `report` with it.
    ///
    /// The operator has work to do between the stages, so none begins before the last one has been reported.
    package func advance(_ subject: Subject, as operation: NodeOperation, now: Instant, report: (Stage) -> Void)
        async throws
    {
        let stage: Stage
        if let unfinished = try await self.unfinishedStage(of: subject) {
            stage = unfinished.stage
            try await operation.begin("stage \(stage.rawValue)")
            _ = try await self.settledKeys(from: unfinished.generation, otherwise: Self.afterPublishing)
        } else if operation.isResuming {
            // Another control plane has finished the stage, or it was never published.
            return Console().line("No stage is unfinished, so nothing was changed. Another run begins the next stage.")
        } else {
            var keys = try await self.settledKeys()
            let current = keys
            stage = try await Self.advance(subject, in: &keys.files, now: now)
            let note = [subject.annotation: "\(stage.rawValue) \(current.generation + 1)"]
            try await operation.begin("stage \(stage.rawValue)")
            try await self.publish(keys.files, after: current, annotations: note)
        }
        report(stage)
        let patch: JSONValue = ["metadata": ["annotations": .object(JSONObject(byKey: [subject.annotation: .null]))]]
        let key = Self.configMap
        let bytes = patch.encoded
        try await self.repeating(otherwise: "the next run of this command will report this stage again") {
            try await self.withClient { client in
                _ = try await client.patch(
                    CoreV1.ConfigMap.self,
                    namespace: key.namespace,
                    name: key.name,
                    patchType: .merge,
                    bytes: bytes
                )
            }
        }
    }

    /// Changes the files by one stage.
    static func advance(_ subject: Subject, in files: inout [String: String], now: Instant) async throws -> Stage {
        switch subject {
        case .clusterAuthority: try Self.advance(authority: .cluster, in: &files, now: now)
        case .storeAuthority: try Self.advance(authority: .store, in: &files, now: now)
        case .serviceAccountKey: try await Self.advanceAccountKey(in: &files)
        }
    }

    /// Advances a CA's rotation by one stage. The first CA in a bundle is the one that signs.
    private static func advance(
        authority: ClusterAuthority,
        in files: inout [String: String],
        now: Instant
    ) throws -> Stage {
        let name = authority.rawValue
        let bundle = try PublicKeyPin.all(in: files["\(name).crt"] ?? "").map(\.certificatePEM)
        let signer = bundle.first ?? ""
        if files.removeValue(forKey: "\(name)-previous.crt") != nil {
            files["\(name).crt"] = signer
            return .retire
        }
        if let next = files.removeValue(forKey: "\(name)-next.crt") {
            files["\(name).key"] = files.removeValue(forKey: "\(name)-next.key")
            files["\(name).crt"] = next + signer
            files["\(name)-previous.crt"] = signer
            return .sign
        }
        guard bundle.count == 1 else {
            throw BootstrapError(.badOption, "\(name).crt is a bundle of your own: only its issuer can replace that CA")
        }
        let next = try authority.makeSuccessor(now: now)
        files["\(name)-next.crt"] = next.certificatePEM
        files["\(name)-next.key"] = next.privateKeyPEM
        files["\(name).crt"] = signer + next.certificatePEM
        return .trust
    }

    private static func advanceAccountKey(in files: inout [String: String]) async throws -> Stage {
        if files.removeValue(forKey: SharedKeys.previousAccountKeyName) != nil { return .retire }
        guard let next = files.removeValue(forKey: SharedKeys.nextAccountKeyName) else {
            files[SharedKeys.nextAccountKeyName] = try await ServiceAccountKey().privateKeyPEM
            return .trust
        }
        let previous = try await ServiceAccountKey(privateKeyPEM: files["sa.key"] ?? "")
        files[SharedKeys.previousAccountKeyName] = previous.publicKeyPEM
        files["sa.key"] = next
        files["sa.pub"] = try await ServiceAccountKey(privateKeyPEM: next).publicKeyPEM
        return .sign
    }

    /// The stage that was published but not reported as done, by this or by another control plane.
    private func unfinishedStage(of subject: Subject) async throws -> (stage: Stage, generation: Int)? {
        let key = Self.configMap
        let note = try await self.repeating(otherwise: "nothing was changed") {
            try await self.withClient { client -> String? in
                do {
                    let published = try await client.get(
                        CoreV1.ConfigMap.self,
                        namespace: key.namespace,
                        name: key.name
                    )
                    return published.metadata.annotations[subject.annotation]
                } catch let error as StatusError where error.isNotFound {
                    return nil
                }
            }
        }
        let numbers = (note ?? "").split(separator: " ").compactMap { Int($0) }
        guard numbers.count == 2, let stage = Stage(rawValue: numbers[0]) else { return nil }
        return (stage, numbers[1])
    }

    /// Publishes the generation after `current`, and returns it once all nodes use it.
    @discardableResult
    private func publish(
        _ files: [String: String],
        after current: SharedKeys,
        annotations: [String: String] = [:]
    ) async throws -> SharedKeys {
        var keys = current
        keys.files = files
        keys.generation = current.generation + 1
        // The current key is used, because control planes get a new store CA key only by decrypting this ConfigMap.
        let key = CertificateKey(derivedFrom: current.files["etcd/ca.key"] ?? "")
        var wanted = CoreV1.ConfigMap()
        wanted.metadata.namespace = Self.configMap.namespace
        wanted.metadata.name = Self.configMap.name
        wanted.metadata.annotations = annotations
        wanted.binaryData = try keys.sealed(with: key)
        try await self.withClient { [wanted, generation = keys.generation] client in
            try await UploadedCertificates.delete(client)
            let kept = try await ObjectReconciler(client: client).keep(wanted) { found in
                guard SharedKeys(found, sealedWith: key)?.generation ?? 0 < generation else { return found }
                var next = found
                next.binaryData = wanted.binaryData
                next.metadata.annotations.merge(annotations) { _, new in new }
                return next
            }
            guard kept.binaryData == wanted.binaryData else {
                throw BootstrapError(.notReady, "another rotation is under way: run this command again")
            }
        }
        return try await self.settledKeys(from: keys.generation, otherwise: Self.afterPublishing)
    }

    /// Waits until this machine's keys have at least this generation and all nodes use them, and returns them.
    private func settledKeys(
        from generation: Int = 0,
        otherwise consequence: String = "nothing was changed"
    ) async throws -> SharedKeys {
        let directory = ClusterLayout(self.options).pki
        return try await self.repeating(otherwise: consequence) {
            guard try SharedKeys.generation(in: directory) >= generation else {
                throw BootstrapError(.notReady, "this control plane has not received the new keys")
            }
            let keys = try SharedKeys(directory: directory)
            let wanted = [
                Self.bundleAnnotation: HashName.sha256(keys.caPEM),
                Self.generationAnnotation: "\(keys.generation)",
            ]
            let behind = try await self.withClient { try await $0.list(CoreV1.Node.self).items }.filter { node in
                wanted.contains { node.metadata.annotations[$0.key] ?? $0.value != $0.value }
            }
            if behind.isEmpty { return keys }
            let names = behind.map(\.metadata.name).joined(separator: ", ")
            throw BootstrapError(.notReady, "the nodes \(names) use other keys: start them, or delete their Nodes")
        }
    }

    /// Retries `body` until it succeeds or times out. During a rotation, API servers restart and kubeconfigs change.
    private func repeating<Value>(otherwise consequence: String, _ body: () async throws -> Value) async throws -> Value
    {
        let clock = SystemWallClock()
        let start = clock.steady()
        let deadline = clock.steady() + Self.timeout
        var hasExplained = false
        while true {
            do {
                return try await body()
            } catch {
                guard clock.steady() < deadline else { throw BootstrapError(.notReady, "\(error); \(consequence)") }
                if !hasExplained, clock.steady() - start > Self.silenceMax, isatty(STDOUT_FILENO) == 1 {
                    hasExplained = true
                    Console().line("Waiting for up to \(Self.timeout): \(error)")
                }
            }
            try await clock.sleep(for: .milliseconds(250))
        }
    }

    private func withClient<Result: Sendable>(
        _ body: @escaping @Sendable (KubernetesClient) async throws -> Result
    ) async throws -> Result {
        try await KubernetesClient.with(kubeconfig: self.options.kubeconfig, logger: self.logger, body)
    }
}
