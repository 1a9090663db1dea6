internal import Core
internal import Identity
internal import Linux

extension ActionRules {
    /// The key pairs, CA certificates and passwords of a table. A guard refuses all requests if its own are missing.
    struct TableSecrets {
        /// The escaped directory of their files.
        let directory: String
        let keyPairs: [String: String]
        /// For each password file, the map from users to hashes, and the lines of its `userlist`.
        let passwords: [String: (map: String, users: [String])]

        init(_ table: RoutingTable, directory: String) {
            self.directory = HAProxyText.literal(directory).replacing("%%", with: "%")
            self.keyPairs = table.keyPairs
            self.passwords = (table.passwords ?? [:]).mapValues { text in
                let users = PasswordFile(text).users
                let lines = users.filter { PasswordFile.needsCrypt($0.hash) }.map { name, hash in
                    "user \(HAProxyText.literal(name).replacing("%%", with: "%")) password \(HAProxyText.literal(hash))"
                }
                return (users.map { "\(Base64.encode(Array($0.name.utf8))) \($0.hash)\n" }.joined(), lines)
            }
        }
    }

    /// The limit on the requests that wait for one authentication service, and on the time for which they do.
    private static let subrequestsMax = 2000
    private static let subrequestMillisecondsMax = 10_000

    /// Adds a guard that depends on a connection alone.
    mutating func addConnectionGuard(_ check: RoutingGuard, secrets: TableSecrets) {
        switch check {
        case .https(let port):
            let authority: [RequestTemplate.Part] = [.variable(.host), .text(port == 443 ? "" : ":\(port)")]
            let location = RequestTemplate(parts: [.text("https://")] + authority + [.variable(.target)])
            self.redirect(to: location, status: 308, if: "!" + self.isSecure())
        case .denySources(let sources):
            self.declare("denied", sources: sources)
            self.request("deny if denied")
        case .clientCertificate(let check): self.add(check)
        case .backendTLS(let settings): self.add(settings, secrets: secrets)
        case .basic, .external: break
        }
    }

    mutating func addAuthentication(of action: RoutingAction, secrets: TableSecrets, subrequest: Subrequest) {
        guard let guards = action.guards else { return }
        self.declare("admitted", sources: self.options.admittedSources ?? [])
        for case .basic(let realm, let users) in guards {
            self.addBasic(realm: realm, name: users, secrets: secrets)
        }
        for case .external(let check) in guards {
            guard let service = check.service else { return self.request("deny deny_status 500") }
            let time = min(action.timeoutMilliseconds ?? .max, Self.subrequestMillisecondsMax)
            self.add(check, through: subrequest(RoutingAction(target: .service(service), timeoutMilliseconds: time)))
        }
    }

    private mutating func addBasic(realm: String, name: String, secrets: TableSecrets) {
        let list = "users-" + HashName.sha256(name).prefix(32)
        self.files[LuaScript.request.file] = LuaScript.request.text
        self.files["\(list).map"] = secrets.passwords[name]?.map ?? ""
        self.sections["userlist \(list)"] = secrets.passwords[name]?.users ?? []
        self.request("set-var(txn.hash) http_auth_user,base64,map_str(\(list).map)")
        // The prefix keeps a namespace such as `if` from being a keyword.
        let budget = "of-" + HAProxyText.name(String(name.prefix { $0 != "/" }))
        self.request("lua.check_password \(list) \(budget) if !admitted")
        let challenge = HAProxyText.literal("Basic realm=\"\(realm.filter { !"\"\\".contains($0) })\"")
        let isKnown = "admitted || { var(txn.authenticated) -m found }"
        self.request("return status 401 hdr www-authenticate \(challenge) unless \(isKnown)")
        self.request("del-header authorization")
    }

    private mutating func add(
        _ check: RoutingGuard.ExternalAuthentication,
        through route: (address: String, backend: String)
    ) {
        let names = (["www-authenticate"] + check.copiedHeaders).map {
            HAProxyText.name(String($0.prefix(256))).lowercased()
        }
        let line = HAProxyText.name(check.method) + #"\ "# + self.format(check.target)
        self.request(self.describeSubrequest(line, headers: check.headers))
        self.request(
            "lua.authenticate \(route.address) \(route.backend) \(names.joined(separator: ",")) "
                + "if !admitted { be_conn(\(route.backend)) lt \(Self.subrequestsMax) }"
        )
        func verdict(_ statuses: String) -> String { "{ var(txn.verdict) -m int \(statuses) }" }
        if let location = check.signIn { self.redirect(to: location, status: 302, if: verdict("401")) }
        self.request("return status 401 hdr www-authenticate %[var(txn.copied0)] if \(verdict("401"))")
        self.request("deny if \(verdict("403"))")
        let map = AuthenticationFailures.file
        let hasFailed = "unless admitted || \(verdict("200:299"))"
        self.files[map] = ""
        // A map exists only if something reads it.
        self.lines.append("acl unanswered str(),map_str(\(map)) -m found")
        self.request("set-map(\(map)) \(HAProxyText.literal(check.subject)) %[var(txn.verdict,504)] \(hasFailed)")
        self.request("deny deny_status 500 \(hasFailed)")
        for (number, name) in names.enumerated().dropFirst() {
            // Many frameworks read an underscore or a dot in a name as a hyphen.
            let spellings = name.map { "-_.".contains($0) ? "[-_.]" : "\($0)" }.joined()
            self.request("del-header '^\(spellings)$' -m reg")
            self.request("set-header \(name) %[var(txn.copied\(number))] if { var(txn.copied\(number)) -m found }")
        }
        for cookie in (1...LuaScript.cookiesMax).map({ "var(txn.cookie\($0))" }) {
            let condition = "{ \(cookie) -m found }" + (check.alwaysSetsCookies ? "" : " { status lt 400 }")
            self.response("add-header set-cookie %[\(cookie)] if \(condition)")
        }
    }

    private mutating func add(_ check: RoutingGuard.ClientCertificate) {
        // The handshake has used the CA of the server name, which need not be the request's host.
        let file = HAProxyConfiguration.file(ofKeyPair: check.authority)
        self.request("return status 421 if { ssl_fc } !{ var(txn.client_ca) -m str \(file) }")
        self.lines += ["verify", "err", "ca_err"].map { "acl unverified ssl_c_\($0) gt 0" }
        if check.mode != .any {
            let isRefused = check.mode == .valid ? "unverified || !{ ssl_c_used }" : "unverified"
            if let page = check.errorPage { self.redirect(to: page, status: 302, if: isRefused) }
            self.request("deny deny_status 400 if \(isRefused)")
        }
        let subject = "ssl_c_s_dn(,0,rfc2253)"
        let issuer = "ssl_c_i_dn(,0,rfc2253)"
        if let pattern = check.subject {
            let expression = PatternMaps.limited("^.*?(?:\(pattern.expression))", steps: PatternMaps.stepsMax)
            self.request("deny unless { \(subject) -m len :1024 } { \(subject) -m reg '\(expression)' }")
        }
        self.request("del-header ^ssl[-_.]client[-_.] -m reg")
        self.request("set-header ssl-client-verify %[ssl_c_used,iif(SUCCESS,NONE)] if { ssl_fc }")
        self.request("set-header ssl-client-verify FAILED:%[ssl_c_verify] if unverified")
        let body = #"%[ssl_c_der,base64,regsub(\'(.{1,64})\',\'\\1!\',g),url_enc,regsub(%21,%0A,g)]"#
        let pem = "-----BEGIN%%20CERTIFICATE-----%%0A\(body)-----END%%20CERTIFICATE-----%%0A"
        for field in ["subject-dn %[\(subject)]", "issuer-dn %[\(issuer)]"] + (check.isPassedOn ? ["cert \(pem)"] : [])
        {
            self.request("set-header ssl-client-\(field) if { ssl_c_used }")
        }
    }

    private mutating func add(_ settings: RoutingGuard.BackendTLS, secrets: TableSecrets) {
        var files = settings.keyPair.map { [(option: "crt", name: $0)] } ?? []
        var words = ["verify " + (settings.trust == .anybody ? "none" : "required")]
        // A bundled HAProxy would look for `@system-ca` where only Debian has it.
        if settings.trust == .system { words.append("ca-file \(SystemAuthorities.bundle ?? "@system-ca")") }
        if case .authority(let name) = settings.trust { files.append(("ca-file", name)) }
        for (option, name) in files {
            guard let text = secrets.keyPairs[name] else { return self.request("deny deny_status 503") }
            self.files[HAProxyConfiguration.file(ofKeyPair: name)] = text
            // HAProxy reads a server's certificate after the default path no longer applies.
            words.append("\(option) \(secrets.directory)/\(HAProxyConfiguration.file(ofKeyPair: name))")
        }
        let name = HAProxyText.name(settings.serverName)
        self.serverOptions = (words + ["sni str(\(name)) verifyhost \(name)"]).joined(separator: " ")
    }
}
