internal import Core
package import Identity

/// The API server's certificate in the directory that kube-apiserver's `--cert-dir` names.
package struct ServingCertificateFiles: Sendable {
    package let certificatePath: String
    package let keyPath: String

    /// Refers to the files, and makes a self-signed certificate for the loopback and `addresses` if there is none.
    package init(in directory: String, for addresses: [String]) throws {
        self.certificatePath = directory + "/apiserver.crt"
        self.keyPath = directory + "/apiserver.key"
        guard try KeyPair.read(certificatePath: self.certificatePath, keyPath: self.keyPath) == nil else { return }
        try KeyPair.selfSigned(for: addresses).write(certificatePath: self.certificatePath, keyPath: self.keyPath)
    }
}

extension KeyPair {
    /// Returns a new serving certificate for the loopback and `addresses`, followed by that of a CA of its own.
    package static func selfSigned(for addresses: [String] = []) throws -> KeyPair {
        let now = SystemWallClock().now()
        let authority = try CertificateAuthority(commonName: "localhost-ca", now: now)
        let profile = CertificateProfile(
            commonName: "localhost",
            dnsNames: ["localhost"],
            ipAddresses: (["127.0.0.1"] + addresses).distinct,
            usages: [.server]
        )
        var pair = try authority.issue(profile, now: now)
        pair.certificatePEM += authority.certificatePEM
        return pair
    }
}
