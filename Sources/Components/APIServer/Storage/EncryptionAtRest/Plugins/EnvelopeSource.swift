internal import KubernetesAPI

/// A data key encrypted by a KMS plugin, with everything needed to decrypt it.
struct EnvelopeSource: Hashable, Sendable {
    private static let sizeBytesMax = 1 << 10
    private static let annotationsBytesMax = 32 << 10

    var kind: KMSV2.EncryptedDEKSourceType
    var encrypted: [UInt8]
    var keyID: String
    var annotations: [String: [UInt8]]

    /// Creates the source from a KMS plugin's response to encrypting a seed.
    /// - Throws: an `EncryptionError` that says what of the answer can not be used.
    init(_ response: KMSV2.EncryptResponse) throws {
        self.kind = .hkdfSha256XnonceAesGcmSeed
        self.encrypted = response.ciphertext
        self.keyID = response.keyId
        self.annotations = response.annotations
        try self.check()
    }

    /// Creates the source from the metadata stored with an encrypted value.
    /// - Throws: an `EncryptionError` that says what is wrong with it.
    init(_ object: KMSV2.EncryptedObject) throws {
        self.kind = object.encryptedDEKSourceType
        self.encrypted = object.encryptedDEKSource
        self.keyID = object.keyID
        self.annotations = object.annotations
        guard self.kind == .aesGcmKey || self.kind == .hkdfSha256XnonceAesGcmSeed else {
            throw EncryptionError("unknown encryptedDEKSourceType: \(self.kind.rawValue)")
        }
        guard !object.encryptedData.isEmpty else { throw EncryptionError("encrypted data is empty") }
        try self.check()
    }

    private func check() throws {
        let count = self.encrypted.count
        guard count > 0 else { throw Self.invalid("encrypted DEK source", "encrypted DEK source is empty") }
        guard count <= Self.sizeBytesMax else {
            let problem = "encrypted DEK source is \(count) bytes, which exceeds the max size of \(Self.sizeBytesMax)"
            throw Self.invalid("encrypted DEK source", problem)
        }
        if let problem = Self.problem(ofKeyID: self.keyID) { throw Self.invalid("key id", problem) }
        for name in self.annotations.keys.sorted() {
            var problems = NameRules.dnsSubdomain(name)
            if !name.contains(".") {
                problems.append("should be a domain with at least two segments separated by dots")
            }
            guard let problem = problems.first else { continue }
            throw Self.invalid("annotations", "annotations: Invalid value: \(GoSyntax.quoted(name)): \(problem)")
        }
        let total = self.annotations.reduce(0) { $0 + $1.key.utf8.count + $1.value.count }
        guard total <= Self.annotationsBytesMax else {
            let limit = "exceeds the max size of \(Self.annotationsBytesMax)"
            throw Self.invalid("annotations", "total size of annotations is \(total), which \(limit)")
        }
    }

    /// The validation error of a key ID; nil if it is valid.
    static func problem(ofKeyID id: String) -> String? {
        let count = id.utf8.count
        if count == 0 { return "keyID is empty" }
        guard count > Self.sizeBytesMax else { return nil }
        return "keyID is \(count) bytes, which exceeds the max size of \(Self.sizeBytesMax)"
    }

    private static func invalid(_ part: String, _ problem: String) -> EncryptionError {
        EncryptionError("failed to validate \(part): \(problem)")
    }

    /// The hash shown in messages instead of a key ID.
    static func hash(ofKeyID id: String) -> String { id.isEmpty ? "" : HashText.sha256(id) }
}
