package import APIServer
internal import ArgumentParser
internal import Core
internal import Identity

/// The kube-apiserver flags for service account tokens.
package struct APIServerTokenFlags: ParsableArguments {
    @Option(help: "Private key for signing service account tokens.") var serviceAccountSigningKeyFile: String?
    @Option(help: "Keys or certificates to verify service account tokens; default: the signing key. Repeatable.")
    var serviceAccountKeyFile: [String] = []
    @Option(help: "Issuer of service account tokens. Repeatable: new tokens carry the first, all are accepted.")
    var serviceAccountIssuer = ["https://kubernetes.default.svc.cluster.local"]
    @Option(help: "Advertised JWKS URI for verifying service account tokens; by default at the issuer.")
    var serviceAccountJwksUri: String?

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    func applyIssuers(to configuration: inout APIServer.Configuration) {
        configuration.serviceAccountIssuers = self.serviceAccountIssuer
        configuration.serviceAccountKeysURL = self.serviceAccountJwksUri
    }

    /// Sets the issuers and loads the keys. Throws if a key file is missing or invalid.
    package func apply(to configuration: inout APIServer.Configuration) async throws {
        self.applyIssuers(to: &configuration)
        guard let path = self.serviceAccountSigningKeyFile else { return }
        let pem = try RequiredFile.read(path, flag: "--service-account-signing-key-file")
        let others = try self.serviceAccountKeyFile.map {
            try RequiredFile.read($0, flag: "--service-account-key-file")
        }
        configuration.serviceAccountKey = try await ServiceAccountKey(privateKeyPEM: pem, verification: others)
    }

    /// Throws `ValidationError` for flags that are malformed or do not go together.
    package func validate() throws {
        if !self.serviceAccountKeyFile.isEmpty, self.serviceAccountSigningKeyFile == nil {
            throw ValidationError("--service-account-key-file needs --service-account-signing-key-file")
        }
        if let url = self.serviceAccountJwksUri, !url.hasPrefix("https://") {
            throw ValidationError("service-account-jwks-uri requires https scheme, parsed as: \(url)")
        }
    }
}
