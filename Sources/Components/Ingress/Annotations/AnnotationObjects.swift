internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The Secrets and ConfigMaps that annotations name. Each Secret is parsed once in a pass.
struct AnnotationObjects {
    private let world: World
    private var authorities: [ObjectKey: TableAttachment] = [:]
    private var passwords: [Bool: [ObjectKey: (attachment: TableAttachment, flaws: Int)]] = [:]

    init(_ world: World) { self.world = world }

    /// The attachments that have been asked for.
    var attachments: [TableAttachment] {
        Array(self.authorities.values) + self.passwords.values.flatMap { $0.values.map(\.attachment) }
    }

    /// True for an entry of a Secret that the controller must cache: a certificate, a key, or password hashes.
    static func isNeeded(_ key: String, bytes: [UInt8]) -> Bool {
        ["tls.crt", "tls.key", "ca.crt", "ca.crl", "auth"].contains(key)
            || bytes.count <= 256 && bytes.first.map("${".utf8.contains) == true
    }

    /// Returns the entries of a ConfigMap that the controller must cache: all, if they could be header fields.
    static func needed(of data: [String: String]) -> [String: String] {
        let areHeaders =
            data.count <= NginxSnippet.headersMax
            && data.values.allSatisfy {
                $0.utf8.count <= 4096 && !$0.trimmed.contains("\n")
            }
        return areHeaders ? data : data.filter { $0.key == "ca.crt" }
    }

    func secret(_ reference: AnnotationValue.Reference) throws(FieldProblem) -> [String: [UInt8]] {
        guard let secret = self.world.get(CoreV1.Secret.self, reference.key) else {
            throw FieldProblem("SecretNotFound", at: reference.field, "the Secret \(reference.key) does not exist")
        }
        return secret.data
    }

    mutating func authority(_ reference: AnnotationValue.Reference) throws(FieldProblem) -> TableAttachment {
        if let known = self.authorities[reference.key] { return known }
        let data = try self.secret(reference)
        let texts = ["ca.crt", "ca.crl"].map { String(decoding: data[$0] ?? [], as: UTF8.self) }
        let attachment = try TableAttachment(
            authority: texts.joined(separator: "\n"),
            of: reference.key.namespace,
            at: reference.field
        )
        guard texts[1].isEmpty || attachment.text.contains("X509 CRL") else {
            throw .unsupported(reference.field, "ca.crl must be in PEM")
        }
        self.authorities[reference.key] = attachment
        return attachment
    }

    /// - Parameter isMap: true if the Secret has an entry for each user, instead of the file `auth`.
    mutating func passwords(_ reference: AnnotationValue.Reference, isMap: Bool) throws(FieldProblem) -> (
        attachment: TableAttachment, flaws: Int
    ) {
        if let known = self.passwords[isMap]?[reference.key] { return known }
        let data = try self.secret(reference).mapValues { String(decoding: $0, as: UTF8.self) }
        guard isMap || data["auth"] != nil else {
            let advice = "create it with --from-file auth=FILE"
            throw .unsupported(reference.field, "the Secret \(reference.key) has no key auth; \(advice)")
        }
        let text = isMap ? data.map { "\($0):\($1)\n" }.sorted().joined() : data["auth"] ?? ""
        guard (1...TableAttachment.bytesMax).contains(text.utf8.count) else {
            let place = isMap ? "its values" : "the key auth"
            throw .unsupported(
                reference.field,
                "the Secret \(reference.key) must have up to 256 KiB of password hashes in \(place)"
            )
        }
        let file = PasswordFile(text)
        let result = (TableAttachment(file, of: reference.key.namespace), file.flaws)
        self.passwords[isMap, default: [:]][reference.key] = result
        return result
    }

    func headers(_ reference: AnnotationValue.Reference, hasVariables: Bool) throws(FieldProblem) -> [RequestTemplate
        .Header]
    {
        guard let data = self.world.get(CoreV1.ConfigMap.self, reference.key)?.data, !data.isEmpty else {
            let text =
                "the ConfigMap \(reference.key) must exist, with 1 to \(NginxSnippet.headersMax) values of one line"
            throw .unsupported(reference.field, text)
        }
        var headers: [RequestTemplate.Header] = []
        for name in data.keys.sorted() where !NginxSnippet.isReserved(name) {
            let text = data[name]?.trimmed ?? ""
            try TableBuilder.check(value: text, at: reference.field)
            headers.append(
                .init(name: name, value: hasVariables ? try .init(text, at: reference.field) : .init(literal: text))
            )
        }
        return headers
    }
}
