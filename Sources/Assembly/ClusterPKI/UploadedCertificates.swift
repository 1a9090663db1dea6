internal import DesiredObjects
package import Identity
internal import KubernetesAPI
package import KubernetesClient
package import Reporting

/// The Secret `kubeadm-certs`: the `SharedKeys` for control planes that join, each sealed under the certificate key.
package enum UploadedCertificates {
    static let secretName = "kubeadm-certs"
    private static let namespace = BootstrapToken.namespace

    /// Uploads the keys for two hours, in place of earlier ones.
    package static func upload(_ keys: SharedKeys, sealedWith key: CertificateKey, _ client: KubernetesClient)
        async throws
    {
        // This token exists only to own the Secret, which is garbage-collected when the token expires.
        var lifetime = try BootstrapToken.Record(token: nil, ttl: "2h", description: "Expires kubeadm-certs.")
        lifetime.usages = []
        lifetime.extraGroups = []
        let owner = try await client.create(lifetime.secret).metadata
        var secret = CoreV1.Secret()
        secret.metadata.namespace = Self.namespace
        secret.metadata.name = Self.secretName
        secret.metadata.ownerReferences = [
            MetaV1.OwnerReference {
                $0.apiVersion = "v1"
                $0.kind = "Secret"
                $0.name = owner.name
                $0.uid = owner.uid
            }
        ]
        for (name, text) in keys.files { secret.data[Self.dataKey(name)] = try key.seal(text) }
        try await Self.delete(client)
        try await client.create(secret)
    }

    package static func download(sealedWith key: CertificateKey, _ client: KubernetesClient) async throws -> SharedKeys
    {
        let remedy = "run \(command: .uploadCertificates) on a control plane, and the command that it prints here"
        do {
            let data = try await client.get(CoreV1.Secret.self, namespace: Self.namespace, name: Self.secretName).data
            if let keys = SharedKeys({ data[Self.dataKey($0)].flatMap(key.open) }) { return keys }
            throw BootstrapError(.badOption, "--certificate-key does not open the uploaded certificates: \(remedy)")
        } catch let error as StatusError where error.isNotFound {
            throw BootstrapError(.notReady, "no certificates are uploaded, or their two hours are over: \(remedy)")
        }
    }

    static func delete(_ client: KubernetesClient) async throws {
        do {
            try await client.delete(CoreV1.Secret.self, namespace: Self.namespace, name: Self.secretName)
        } catch let error as StatusError where error.isNotFound {
            return
        }
    }

    /// The flags that turn a worker's join command into a control plane's.
    package static func joinFlags(_ key: CertificateKey) -> [String] {
        ["--control-plane", "--certificate-key", key.text]
    }

    private static func dataKey(_ name: String) -> String { name.replacing("/", with: "-") }
}

extension CertificateKey {
    /// Reads a key from the command line; the error does not repeat it.
    package static func parse(_ text: String) throws(BootstrapError) -> CertificateKey {
        if let key = CertificateKey(text) { return key }
        throw BootstrapError(
            .badOption,
            "a certificate key has 64 hexadecimal digits: \(command: .uploadCertificates) prints one"
        )
    }
}
