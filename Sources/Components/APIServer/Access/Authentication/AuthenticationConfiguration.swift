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
        let root = try ConfigurationField(yaml: yaml, kind: "AuthenticationConfiguration", versions: Self.versions)
        let entries = root["jwt"].entries
        self.issuers = try entries.map(Self.issuer)
        for (entry, issuer) in zip(entries, self.issuers) where issuers.contains(issuer.url) {
            let names = "[\(issuers.sorted().joined(separator: " "))]"
            throw entry["issuer"]["url"].invalid("URL must not overlap with disallowed issuers: \(names)")
        }
        var urls: Set<String> = []
        for (entry, issuer) in zip(entries, self.issuers) where !urls.insert(issuer.url).inserted {
            throw entry["issuer"]["url"].duplicate()
        }
        self.anonymousPaths = try Self.anonymousPaths(root["anonymous"])
    }

    private static func anonymousPaths(_ anonymous: ConfigurationField) throws -> Set<String>?? {
        guard anonymous.value != nil else { return nil }
        let conditions = anonymous["conditions"].entries
        guard anonymous["enabled"].value == true else {
            guard conditions.isEmpty else {
                let detail = "enabled should be set to true when conditions are defined"
                throw anonymous["conditions"].error("Invalid value: \(detail)")
            }
            return .some([])
        }
        return .some(conditions.isEmpty ? nil : Set(try conditions.map { try $0["path"].requiredText() }))
    }

    private static func issuer(_ entry: ConfigurationField) throws -> OpenIDIssuer {
        let about = entry["issuer"]
        let url = try about["url"].requiredText()
        guard url.hasPrefix("https://") else { throw about["url"].invalid("URL scheme must be https") }
        let audiences = about["audiences"].entries.compactMap(\.value?.string)
        guard !audiences.isEmpty else {
            throw about["audiences"].error("Required value: at least one jwt.issuer.audiences is required")
        }
        if audiences.count > 1, about["audienceMatchPolicy"].value != "MatchAny" {
            let value = GoSyntax.quoted(about["audienceMatchPolicy"].value?.string ?? "")
            let detail = "audienceMatchPolicy must be MatchAny for multiple audiences"
            throw about["audienceMatchPolicy"].error("Invalid value: \(value): \(detail)")
        }
        // There is no egress proxy, so both networks are reached directly.
        if let network = about["egressSelectorType"].text, !["controlplane", "cluster"].contains(network) {
            throw about["egressSelectorType"].invalid("egress selector must be either controlplane or cluster")
        }
        var issuer = OpenIDIssuer(url: url, audiences: audiences)
        issuer.usernamePrefix = ""
        issuer.discoveryURL = about["discoveryURL"].text
        issuer.caPEM = about["certificateAuthority"].text
        try Self.readRules(entry, &issuer)
        try Self.readMappings(entry["claimMappings"], &issuer)
        try Self.checkEmail(entry, issuer)
        do {
            _ = try ClaimPrograms(issuer.mapping)
        } catch let error as ClaimPrograms.ExpressionError {
            throw entry.error("Invalid value: \(error.text)")
        }
        return issuer
    }

    private static func readRules(_ entry: ConfigurationField, _ issuer: inout OpenIDIssuer) throws {
        for rule in entry["claimValidationRules"].entries {
            let claim = rule["claim"].text
            let expression = rule["expression"].text
            switch (claim, expression) {
            case (let claim?, nil): issuer.requiredClaims[claim] = rule["requiredValue"].text ?? ""
            case (nil, let expression?):
                let message = rule["message"].text ?? ""
                issuer.mapping.claimRules.append(ClaimMapping.Rule(expression: expression, message: message))
            case (nil, nil): throw rule.error("Required value: claim or expression is required")
            default: throw rule.error("Invalid value: claim and expression can't both be set")
            }
        }
        for rule in entry["userValidationRules"].entries {
            let message = rule["message"].text ?? ""
            issuer.mapping.userRules.append(
                ClaimMapping.Rule(expression: try rule["expression"].requiredText(), message: message)
            )
        }
    }

    private static func readMappings(_ mappings: ConfigurationField, _ issuer: inout OpenIDIssuer) throws {
        let username = try Self.mapping(mappings["username"], isPrefixed: true)
        guard username.claim != nil || username.expression != nil else {
            throw mappings["username"].error("Required value: claim or expression is required")
        }
        if let claim = username.claim { issuer.usernameClaim = claim }
        issuer.usernamePrefix = username.prefix
        issuer.mapping.username = username.expression
        let groups = try Self.mapping(mappings["groups"], isPrefixed: true)
        issuer.groupsClaim = groups.claim
        issuer.groupsPrefix = groups.prefix
        issuer.mapping.groups = groups.expression
        let uid = try Self.mapping(mappings["uid"], isPrefixed: false)
        issuer.uidClaim = uid.claim
        issuer.mapping.uid = uid.expression
        for entry in mappings["extra"].entries {
            let key = try entry["key"].requiredText()
            guard key.contains("/"), key == key.lowercased() else {
                throw entry["key"].invalid("must be a domain-prefixed path (such as \"acme.io/foo\") in lower case")
            }
            let expression = try entry["valueExpression"].requiredText()
            issuer.mapping.extra.append(ClaimMapping.Extra(key: key, expression: expression))
        }
    }

    private struct Mapping {
        var claim: String?
        var prefix: String
        var expression: String?
    }

    private static func mapping(_ field: ConfigurationField, isPrefixed: Bool) throws -> Mapping {
        let claim = field["claim"].text
        let expression = field["expression"].text
        let prefix = field["prefix"].value?.string
        if claim != nil, expression != nil {
            throw field.error("Invalid value: claim and expression can't both be set")
        }
        if expression != nil, prefix != nil {
            throw field["prefix"].error("Invalid value: may not be specified when expression is set")
        }
        if claim != nil, isPrefixed, prefix == nil {
            let detail = "prefix is required when claim is set. It can be set to an empty string to disable prefixing"
            throw field["prefix"].error("Required value: \(detail)")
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
        throw entry["claimMappings"]["username"]["expression"].invalid(detail)
    }
}
