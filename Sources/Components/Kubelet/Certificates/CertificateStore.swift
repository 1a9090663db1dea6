internal import Core
package import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// The on-disk store of a kubelet certificate: certificate and key share one file, and each rotation writes a new one.
///
///     kubelet-client-current.pem -> /var/lib/kubelet/pki/kubelet-client-2026-11-27-16-40-58.pem
struct CertificateStore: Sendable {
    let directory: String
    /// `kubelet-client` or `kubelet-server`.
    let name: String

    /// The path of the link to the newest certificate.
    var currentPath: String { "\(self.directory)/\(self.name)-current.pem" }

    /// The newest certificate; nil when there is none that can be used.
    func current() -> KeyPair? {
        KeyPair(combinedFile: self.currentPath).flatMap { $0.certificate == nil ? nil : $0 }
    }

    /// Stores a new certificate beside the older ones, and makes it the current one.
    func put(_ pair: KeyPair, now: Instant) throws {
        let time = TimeText.encode(seconds: now.secondsSinceEpoch).prefix(19).map { "T:".contains($0) ? "-" : $0 }
        let path = "\(self.directory)/\(self.name)-\(String(time)).pem"
        try KeyFile.write(pair.certificatePEM + pair.privateKeyPEM, to: path, mode: 0o600)
        try Files.replaceLink(self.currentPath, with: path)
    }
}

extension KeyPair {
    /// Reads a file that holds both a certificate and its key; nil if it cannot be read.
    package init?(combinedFile path: String) {
        guard let text = try? KeyFile.read(path) else { return nil }
        // The certificate parser and the key parser each skip the other's PEM blocks.
        self.init(certificatePEM: text, privateKeyPEM: text)
    }
}
