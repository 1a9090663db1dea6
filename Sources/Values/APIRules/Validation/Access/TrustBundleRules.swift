internal import KubernetesAPI
internal import Wire

/// Validation of ClusterTrustBundles and their projections (KEP-3257), except for checks that need an X.509 parser.
enum TrustBundleRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CertificatesV1.ClusterTrustBundle.self) { bundle in
            let name = bundle.metadata.name
            let signer = bundle.spec.signerName
            let errors = Check.name(unlessEmpty: name, "metadata.name") { Self.problems(ofName: $0, signer: signer) }
            return errors + (signer.isEmpty ? [] : SigningRequestRules.signerErrors(signer, "spec.signerName"))
        }
    }

    private static func problems(ofName name: String, signer: String) -> [String] {
        guard !signer.isEmpty else {
            guard name.contains(":") else { return NameRules.dnsSubdomain(name) }
            return [#"ClusterTrustBundle without signer name must not have ":" in its name"#]
        }
        let prefix = CertificatesV1.ClusterTrustBundle.namePrefix(ofSigner: signer)
        guard name.hasPrefix(prefix) else {
            return ["ClusterTrustBundle for signerName \(signer) must be named with prefix \(prefix)"]
        }
        return NameRules.dnsSubdomain(String(name.dropFirst(prefix.count)))
    }

    static func errors(_ projection: CoreV1.ClusterTrustBundleProjection, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        switch (projection.name, projection.signerName) {
        case (nil, nil): errors.append(.required(path, "either name or signerName must be specified"))
        case (_?, _?):
            let detail = "only one of name and signerName may be used"
            errors.append(.invalid(path, BadValue(Value.message(projection.underlying)), detail))
        case (let name?, nil):
            if name.isEmpty { errors.append(.required(path.child("name"), "must be a valid object name")) }
            let signer = name.split(separator: ":", omittingEmptySubsequences: false).dropLast().joined(separator: "/")
            errors += Self.problems(ofName: name, signer: signer).map {
                .invalid(path.child("name"), name, "not a valid clustertrustbundlename: \($0)")
            }
            if let selector = projection.labelSelector {
                let shown = BadValue(Value.message(selector.underlying))
                let detail = "labelSelector must be unset if name is specified"
                errors.append(.invalid(path.child("labelSelector"), shown, detail))
            }
        case (nil, let signer?):
            if signer.isEmpty { errors.append(.required(path.child("signerName"), "must be a valid signer name")) }
            errors += SigningRequestRules.signerErrors(signer, path.child("signerName"))
            errors += Check.selector(projection.labelSelector, path.child("labelSelector"))
        }
        return errors + Check.filePath(projection.path, path.child("path"))
    }
}

extension CertificatesV1.ClusterTrustBundle {
    /// The prefix of the names of a signer's bundles: `example.com:signer:`.
    package static func namePrefix(ofSigner signer: String) -> String {
        String(signer.map { $0 == "/" ? ":" : $0 }) + ":"
    }
}
