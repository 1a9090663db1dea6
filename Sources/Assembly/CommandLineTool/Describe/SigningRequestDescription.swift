internal import APIRules
internal import Identity
internal import KubernetesAPI
internal import Wire

/// `kubectl describe certificatesigningrequest`.
extension Description {
    /// Parts of a subject with the last numbers of their X.520 attribute types.
    private static let subjectParts: KeyValuePairs<String, UInt> = [
        "Organization:": 10, "Organizational Unit:": 11, "Country:": 6, "Locality:": 7, "Province:": 8,
        "StreetAddress:": 9, "PostalCode:": 17,
    ]

    mutating func write(_ signing: CertificatesV1.CertificateSigningRequest) {
        self.line(0, "Name:", signing.metadata.name)
        self.line(0, "Labels:", Describing.inOneLine(signing.metadata.labels))
        self.line(0, "Annotations:", Describing.inOneLine(signing.metadata.annotations))
        self.line(0, "CreationTimestamp:", Describing.date(signing.metadata.creationTimestamp))
        self.line(0, "Requesting User:", signing.spec.username)
        self.line(0, "Signer:", signing.spec.signerName)
        if let seconds = signing.spec.expirationSeconds {
            self.line(0, "Requested Duration:", HumanDuration.text(.seconds(seconds)))
        }
        self.line(0, "Status:", signing.conditionText)
        guard let request = try? CertificateRequest(pem: String(decoding: signing.spec.request, as: UTF8.self)) else {
            return self.line(0, "Subject:", "<unreadable>")
        }
        self.line(0, "Subject:")
        self.line(0, "", "Common Name:", request.commonName)
        self.line(0, "", "Serial Number:", request.subjectValues(ofType: 5).last ?? "")
        for (title, type) in Self.subjectParts { self.names(title, request.subjectValues(ofType: type)) }
        let alternatives = [
            ("DNS Names:", request.dnsNames), ("Email Addresses:", request.emailAddresses), ("URIs:", request.uris),
            ("IP Addresses:", request.ipAddresses),
        ]
        if alternatives.contains(where: { !$0.1.isEmpty }) { self.line(0, "Subject Alternative Names:") }
        for (title, names) in alternatives { self.names(title, names) }
    }

    private mutating func names(_ title: String, _ names: [String]) {
        for (index, name) in names.enumerated() { self.line(0, "", index == 0 ? title : "", name) }
    }
}
