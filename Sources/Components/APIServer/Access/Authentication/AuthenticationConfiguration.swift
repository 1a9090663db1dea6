internal import Documents
internal import KubernetesAPI

/// An `AuthenticationConfiguration` file (`apiserver.config.k8s.io/v1`): JWT authenticators and the paths open to
/// anonymous requests.
package struct AuthenticationConfiguration: Sendable {
    private static let versions = Set(["v1", "v1beta1", "v1alpha1"].map { "apiserver.config.k8s.io/\($0)" })

    /// The identity providers.
    package let issuers: [OpenIDIssuer]
    /// The paths that allow anonymous requests. The inner nil means all paths; the outer nil means not configured.
    package let anonymousPaths: Set<String>??

    /// Reads YAML or JSON; throws a `ConfigurationError` that names the field.
    /// - Parameter issuers: the server's own service account issuers, which the file may not name.
    package init(yaml: String, disallowing issuers: Set<String> = []) throws {
        let file = try ConfigurationFile(yaml, kind: "AuthenticationConfiguration", versions: Self.versions)
        let entries = file.root.list("jwt")
        self.issuers = try entries.map(Self.issuer)
        for (entry, issuer) in zip(entries, self.issuers) where issuers.contains(issuer.url) {
            let names = "[\(issuers.sorted().joined(separator: " "))]"
            throw entry.child("issuer").child("url").error(
                "Invalid value: \(GoSyntax.quoted(issuer.url)): URL must not overlap with disallowed issuers: \(names)"
            )
        }
        var urls: Set<String> = []
        for (entry, issuer) in zip(entries, self.issuers) where !urls.insert(issuer.url).inserted {
            throw entry.child("issuer").child("url").error("Duplicate value: \(GoSyntax.quoted(issuer.url))")
        }
        self.anonymousPaths = try Self.anonymousPaths(file.root.child("anonymous"))
    }

    private static func anonymousPaths(_ anonymous: ConfigurationField) throws -> Set<String>?? {
        guard anonymous.isSet else { return nil }
        let conditions = anonymous.list("conditions")
        guard anonymous.value["enabled"] == true else {
            guard conditions.isEmpty else {
                let detail = "enabled should be set to true when conditions are defined"
                throw anonymous.child("conditions").error("Invalid value: \(detail)")
            }
            return .some([])
        }
        return .some(conditions.isEmpty ? nil : Set(try conditions.map { try $0.text("path") }))
    }

    private static func issuer(_ entry: ConfigurationField) throws -> OpenIDIssuer {
        let about = entry.child("issuer")
        let url = try about.text("url")
        guard url.hasPrefix("https://") else {
            throw about.child("url").error("Invalid value: \(GoSyntax.quoted(url)): URL scheme must be https")
        }
        let audiences = about.list("audiences").compactMap(\.value.string)
        guard !audiences.isEmpty else {
            throw about.child("audiences").error("Required value: at least one jwt.issuer.audiences is required")
        }
        if audiences.count > 1, about.value["audienceMatchPolicy"] != "MatchAny" {
            let value = GoSyntax.quoted(about.value["audienceMatchPolicy"]?.string ?? "")
            let detail = "audienceMatchPolicy must be MatchAny for multiple audiences"
            throw about.child("audienceMatchPolicy").error("Invalid value: \(value): \(detail)")
        }
        // There is no egress proxy, so both networks are reached directly.
        if let network = about.optional("egressSelectorType"), !["controlplane", "cluster"].contains(network) {
            let detail = "egress selector must be either controlplane or cluster"
            throw about.child("egressSelectorType").error("Invalid value: \(GoSyntax.quoted(network)): \(detail)")
        }
        var issuer = OpenIDIssuer(url: url, audiences: audiences)
        issuer.usernamePrefix = ""
        issuer.discoveryURL = about.optional("discoveryURL")
        issuer.authorityPEM = about.optional("certificateAuthority")
        try Self.readRules(entry, &issuer)
        try Self.readMappings(entry.child("claimMappings"), &issuer)
        try Self.checkEmail(entry, issuer)
        do {
            _ = try ClaimPrograms(issuer.mapping)
        } catch let fault as ClaimPrograms.Fault {
            throw entry.error("Invalid value: \(fault.text)")
        }
        return issuer
    }

    private static func readRules(_ entry: ConfigurationField, _ issuer: inout OpenIDIssuer) throws {
        for rule in entry.list("claimValidationRules") {
            let claim = rule.optional("claim")
            let expression = rule.optional("expression")
            switch (claim, expression) {
            case (let claim?, nil): issuer.requiredClaims[claim] = rule.optional("requiredValue") ?? ""
            case (nil, let expression?):
                let message = rule.optional("message") ?? ""
                issuer.mapping.claimRules.append(ClaimMapping.Rule(expression: expression, message: message))
            case (nil, nil): throw rule.error("Required value: claim or expression is required")
            default: throw rule.error("Invalid value: claim and expression can't both be set")
            }
        }
        for rule in entry.list("userValidationRules") {
            let message = rule.optional("message") ?? ""
            issuer.mapping.userRules.append(
                ClaimMapping.Rule(expression: try rule.text("expression"), message: message)
            )
        }
    }

    private static func readMappings(_ mappings: ConfigurationField, _ issuer: inout OpenIDIssuer) throws {
        let username = try Self.mapping(mappings.child("username"), isPrefixed: true)
        guard username.claim != nil || username.expression != nil else {
            throw mappings.child("username").error("Required value: claim or expression is required")
        }
        if let claim = username.claim { issuer.usernameClaim = claim }
        issuer.usernamePrefix = username.prefix
        issuer.mapping.username = username.expression
        let groups = try Self.mapping(mappings.child("groups"), isPrefixed: true)
        issuer.groupsClaim = groups.claim
        issuer.groupsPrefix = groups.prefix
        issuer.mapping.groups = groups.expression
        let uid = try Self.mapping(mappings.child("uid"), isPrefixed: false)
        issuer.uidClaim = uid.claim
        issuer.mapping.uid = uid.expression
        for entry in mappings.list("extra") {
            let key = try entry.text("key")
            guard key.contains("/"), key == key.lowercased() else {
                let detail = "must be a domain-prefixed path (such as \"acme.io/foo\") in lower case"
                throw entry.child("key").error("Invalid value: \(GoSyntax.quoted(key)): \(detail)")
            }
            let expression = try entry.text("valueExpression")
            issuer.mapping.extra.append(ClaimMapping.Extra(key: key, expression: expression))
        }
    }

    private struct Mapping {
        var claim: String?
        var prefix: String
        var expression: String?
    }

    private static func mapping(_ field: ConfigurationField, isPrefixed: Bool) throws -> Mapping {
        let claim = field.optional("claim")
        let expression = field.optional("expression")
        let prefix = field.value["prefix"]?.string
        if claim != nil, expression != nil {
            throw field.error("Invalid value: claim and expression can't both be set")
        }
        if expression != nil, prefix != nil {
            throw field.child("prefix").error("Invalid value: may not be specified when expression is set")
        }
        if claim != nil, isPrefixed, prefix == nil {
            let detail = "prefix is required when claim is set. It can be set to an empty string to disable prefixing"
            throw field.child("prefix").error("Required value: \(detail)")
        }
        return Mapping(claim: claim, prefix: prefix ?? "", expression: expression)
    }

    /// Throws if the username expression uses `claims.email` and no expression checks `claims.email_verified`.
    private static func checkEmail(_ entry: ConfigurationField, _ issuer: OpenIDIssuer) throws {
        guard let username = issuer.mapping.username, username.contains("claims.email") else { return }
        let texts =
            [username] + issuer.mapping.extra.map(\.expression) + issuer.mapping.claimRules.map(\.expression)
        guard !texts.contains(where: { $0.contains("claims.email_verified") || $0.contains("claims.?email_verified") })
        else { return }
        let detail =
            "claims.email_verified must be used in claimMappings.username.expression or "
            + "claimMappings.extra[*].valueExpression or claimValidationRules[*].expression when claims.email is used "
            + "in claimMappings.username.expression"
        throw entry.child("claimMappings").child("username").child("expression")
            .error("Invalid value: \(GoSyntax.quoted(username)): \(detail)")
    }
}
