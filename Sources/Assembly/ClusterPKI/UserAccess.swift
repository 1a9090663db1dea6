internal import Core
package import Identity
internal import KubernetesAPI
package import KubernetesClient
internal import Reporting

/// A person's access to the cluster: a client certificate, and a binding of its name to a ClusterRole.
///
/// The certificate comes from a CertificateSigningRequest, so that the audit log tells who issued it.
package struct UserAccess: Sendable {
    /// The shortest validity that the API accepts, and the longest that the signer gives.
    private static let validitySeconds: ClosedRange<Int64> = 600...365 * 86_400

    private let name: String
    private let role: String?
    private let namespace: String?
    private let seconds: Int64

    /// Checks the values of the flags.
    package init(name: String, role: String?, namespace: String?, validity: String?) throws {
        // RFC 5280 limits a common name to 64 characters, and the name of a binding cannot contain / or %.
        guard (1...64).contains(name.utf8.count), !name.hasPrefix("system:"),
            name.utf8.allSatisfy({ (0x21...0x7E).contains($0) && !"/%".utf8.contains($0) })
        else {
            throw BootstrapError(
                .badOption,
                "--user \(name): use up to 64 ASCII characters without spaces, / and %, and do not begin with system:"
            )
        }
        let seconds = validity.map { (DurationText.decode($0) ?? 0) / 1_000_000_000 } ?? Self.validitySeconds.upperBound
        guard Self.validitySeconds.contains(seconds) else {
            throw BootstrapError(.badOption, "--validity \(validity ?? "") is not a duration from 10m to 8760h")
        }
        self.name = name
        self.role = role
        self.namespace = namespace
        self.seconds = seconds
    }

    /// Returns one line for each role that this command has ever given the user, with the way to take it back.
    package func summary(_ client: KubernetesClient) async throws -> String {
        let bindings =
            try await client.list(RBACV1.ClusterRoleBinding.self).items.map { ($0.metadata, $0.roleRef.name) }
            + client.list(RBACV1.RoleBinding.self).items.map { ($0.metadata, $0.roleRef.name) }
        let lines = bindings.filter { $0.name == self.bindingName($1) }.map { metadata, role in
            let binding = metadata.namespace.nonEmpty.map { "-n \($0) rolebinding" } ?? "clusterrolebinding"
            let scope = metadata.namespace.nonEmpty.map { "the namespace \($0)" } ?? "the whole cluster"
            return "\(self.name) has the role \(role) in \(scope). "
                + "To take it back: kubectl delete \(binding) \(metadata.name)"
        }
        let note = "No role was given: \(self.name) has the rights of any bindings with that name."
        return ((self.role == nil ? [note] : []) + lines).joined(separator: "\n")
    }

    /// Binds the role, and returns new credentials.
    package func grant(_ client: KubernetesClient) async throws -> Kubeconfig.User {
        if let role { try await self.bind(role, client) }
        let key = try CertificateRequest.makeKey()
        let pem = try CertificateRequest.make(.init(commonName: self.name, usages: [.client]), privateKeyPEM: key)
        var request = try await client.create(
            CertificatesV1.CertificateSigningRequest {
                $0.metadata.generateName = "user-"
                $0.spec.request = Array(pem.utf8)
                $0.spec.signerName = "kubernetes.io/kube-apiserver-client"
                $0.spec.usages = [.digitalSignature, .clientAuth]
                $0.spec.expirationSeconds = Int32(self.seconds)
            }
        )
        request.status.conditions = [
            CertificatesV1.CertificateSigningRequestCondition {
                $0.type = .approved
                $0.status = .true
                $0.reason = "MartletKubeconfig"
            }
        ]
        request = try await client.update(request, subresource: "approval")
        while request.status.certificate.isEmpty {
            if let failure = request.status.conditions.first(where: { $0.type == .failed }) {
                throw BootstrapError(.notReady, "the cluster did not sign the certificate: \(failure.message)")
            }
            try await SystemWallClock().sleep(for: .milliseconds(50))
            request = try await client.get(name: request.metadata.name)
        }
        let certificate = String(decoding: request.status.certificate, as: UTF8.self)
        return Kubeconfig.User(clientCertificatePEM: certificate, clientKeyPEM: key)
    }

    private func bindingName(_ role: String) -> String { "martlet:user:\(self.name):\(role)" }

    private func bind(_ role: String, _ client: KubernetesClient) async throws {
        let metadata = MetaV1.ObjectMeta(name: self.bindingName(role), namespace: self.namespace ?? "")
        let reference = RBACV1.RoleRef(kind: "ClusterRole", name: role)
        let subjects = [RBACV1.Subject(kind: "User", name: self.name)]
        do {
            // A binding to a role that does not exist would be accepted, and give nothing.
            _ = try await client.get(RBACV1.ClusterRole.self, name: role)
            // An earlier call may have made it, and this one renews the certificate.
            if self.namespace == nil {
                try await client.createIfMissing(
                    RBACV1.ClusterRoleBinding(metadata: metadata, subjects: subjects, roleRef: reference)
                )
            } else {
                try await client.createIfMissing(
                    RBACV1.RoleBinding(metadata: metadata, subjects: subjects, roleRef: reference)
                )
            }
        } catch let error as StatusError where error.isNotFound {
            throw BootstrapError(.badOption, "\(error.status.message): create it first, or check the spelling")
        }
    }
}
