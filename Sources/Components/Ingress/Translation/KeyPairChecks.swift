internal import Identity

/// Validates TLS Secrets. Results are cached from one pass to the next, because parsing a key is slow.
struct KeyPairChecks: Sendable {
    private var current: [KeyPair: String?] = [:]
    private var former: [KeyPair: String?] = [:]

    /// Forgets the pairs that were not asked about since the last call.
    mutating func beginPass() {
        self.former = self.current
        self.current = [:]
    }

    /// The flaw for which a pair cannot be served; nil if it can.
    mutating func flaw(of pair: KeyPair) -> String? {
        let flaw = self.current[pair] ?? self.former[pair] ?? Self.check(pair)
        self.current[pair] = .some(flaw)
        return flaw
    }

    private static func check(_ pair: KeyPair) -> String? {
        guard let text = Self.block("CERTIFICATE", in: pair.certificatePEM),
            let leaf = try? X509Certificate(pem: text)
        else { return "tls.crt holds no certificate in PEM" }
        guard let text = Self.block("PRIVATE KEY", in: pair.privateKeyPEM),
            let isOwn = try? leaf.belongs(toKeyPEM: text)
        else { return "tls.key holds no private key in PEM (RSA of 2048 bits or more, ECDSA or Ed25519)" }
        return isOwn ? nil : "tls.key is not the key of the first certificate in tls.crt"
    }

    /// Returns the first PEM block whose label ends with `label`. Comments and `EC PARAMETERS` often come before it.
    /// `PEMBlock` is not used because it skips headers and broken blocks, which HAProxy gets unchanged and rejects.
    private static func block(_ label: String, in text: String) -> String? {
        let lines = text.split(whereSeparator: \.isNewline)
        guard let begin = lines.firstIndex(where: { $0.hasPrefix("-----BEGIN") && $0.hasSuffix("\(label)-----") }),
            let end = lines[begin...].firstIndex(where: { $0.hasPrefix("-----END") })
        else { return nil }
        return lines[begin...end].joined(separator: "\n")
    }
}
