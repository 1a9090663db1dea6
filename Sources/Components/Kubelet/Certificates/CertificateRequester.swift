internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Transport

/// Asks the API server for a certificate and waits until somebody has approved and signed it.
struct CertificateRequester: Sendable {
    /// The CSR's `signerName`, which determines the certificate's purpose.
    enum Signer: String, Sendable {
        case client = "kubernetes.io/kube-apiserver-client-kubelet"
        case serving = "kubernetes.io/kubelet-serving"

        /// The certificate's key usages. (Elliptic curve keys do no key encipherment.)
        var usages: [CertificatesV1.KeyUsage] { [.digitalSignature, self == .client ? .clientAuth : .serverAuth] }
    }

    /// The request was denied, or its signer failed it. Neither decision can be changed.
    struct Denial: Error, CustomStringConvertible {
        let description: String
    }

    let client: KubernetesClient
    let clock: any WallClock

    private static let approvalTimeout = Duration.seconds(900)

    /// Requests a certificate for a key, and returns it as PEM.
    /// - Parameter name: the CSR's name; nil lets the server choose one. An existing CSR of that name is reused.
    func certificate(
        _ profile: CertificateProfile,
        privateKeyPEM: String,
        from signer: Signer,
        name: String? = nil
    ) async throws -> String {
        let pem = try CertificateRequest.make(profile, privateKeyPEM: privateKeyPEM)
        let request = try await self.create(pem, signer: signer, name: name)
        let end = self.clock.now() + Self.approvalTimeout
        var backoff = Backoff(first: .milliseconds(100), max: .seconds(5))
        while self.clock.now() < end {
            let current: CertificatesV1.CertificateSigningRequest
            do {
                current = try await self.client.get(name: request.metadata.name)
            } catch is TransportError {
                try await self.clock.sleep(for: backoff.upcoming)
                continue
            }
            guard current.metadata.uid == request.metadata.uid else {
                throw OperationError("csr \"\(request.metadata.name)\" changed UIDs")
            }
            for condition in current.status.conditions where [.denied, .failed].contains(condition.type) {
                let words = condition.type == .denied ? "is denied" : "failed"
                let details = "reason: \(condition.reason), message: \(condition.message)"
                throw Denial(description: "certificate signing request \(words), \(details)")
            }
            if !current.status.certificate.isEmpty {
                return String(decoding: current.status.certificate, as: UTF8.self)
            }
            try await self.clock.sleep(for: backoff.next())
        }
        throw OperationError("certificate signing request \"\(request.metadata.name)\" was not signed in time")
    }

    private func create(
        _ pem: String,
        signer: Signer,
        name: String?
    ) async throws -> CertificatesV1.CertificateSigningRequest {
        let wanted = CertificatesV1.CertificateSigningRequest {
            if let name { $0.metadata.name = name } else { $0.metadata.generateName = "csr-" }
            $0.spec.request = Array(pem.utf8)
            $0.spec.signerName = signer.rawValue
            $0.spec.usages = signer.usages
        }
        do {
            return try await self.client.create(wanted)
        } catch let error as StatusError where error.isAlreadyExists {
            // An earlier run of this kubelet created the CSR for the same key.
            return try await self.client.get(name: name ?? "")
        }
    }
}
