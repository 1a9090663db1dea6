internal import Identity

/// CA certificates or passwords, which the routing table holds once, however many guards refer to them.
struct TableAttachment {
    static let bytesMax = 256 << 10

    let namespace: String
    /// Its key in `RoutingTable.keyPairs` or `RoutingTable.passwords`.
    let name: String
    let text: String
    /// The bytes that its namespace is charged.
    let charge: Int
    let holdsPasswords: Bool

    /// Keeps the certificates and revocation lists of a PEM text, and nothing else, such as the CA's key.
    init(authority pem: String, of namespace: String, at field: String) throws(FieldProblem) {
        let blocks = pem.utf8.count > Self.bytesMax ? [] : PEMBlock.all(in: pem)
        guard blocks.first(where: { $0.label == "CERTIFICATE" })?.isAuthority != nil else {
            throw FieldProblem(
                "InvalidCACertificateRef",
                at: field,
                "ca.crt must hold up to 256 KiB of PEM certificates"
            )
        }
        self.text = blocks.filter { ["CERTIFICATE", "X509 CRL"].contains($0.label) }.map(\.text).joined()
        self.name = "\(namespace)/ca.crt:\(HashName.sha256(self.text).prefix(32))"
        self.namespace = namespace
        self.charge = TableBuilder.charge(forAuthority: pem)
        self.holdsPasswords = false
    }

    init(_ passwords: PasswordFile, of namespace: String) {
        self.text = passwords.text
        self.name = "\(namespace)/auth:\(HashName.sha256(self.text).prefix(32))"
        self.namespace = namespace
        self.charge = passwords.charge
        self.holdsPasswords = true
    }
}
