internal import Core
internal import Identity

/// A routing table rendered for HAProxy 2.6. Only the servers can change without a reload.
struct HAProxyConfiguration: Sendable {
    /// The node-specific inputs of the configuration.
    struct Host: Hashable, Sendable {
        /// The directory of the files.
        var directory: String
        var hasIPv6: Bool
        var processors = 1
        /// The directory of the bundled programs. A new one changes the digest, so that its HAProxy takes over.
        var bundle: String?
    }

    /// Maps, certificates and scripts, by their names beside the configuration file.
    private(set) var files: [String: String] = [:]
    private(set) var backends: [BackendSection] = []
    /// A hash of everything but the servers. A running HAProxy reports it as its `description`.
    private(set) var digest = ""
    /// The parts of the table that cannot be expressed for HAProxy, each with its reason.
    private(set) var omissions: [String] = []
    let settings: HAProxySettings
    private let host: Host
    private let ownedHosts: [RoutingTable.OwnedHost]
    private let secrets: ActionRules.TableSecrets
    /// The sections that backends share, by their first lines.
    private var sharedSections: [String: [String]] = [:]
    private var frontends: [String] = []
    private var backendNames: [RoutingAction: String] = [:]

    init(_ table: RoutingTable, host: Host) {
        self.host = host
        self.ownedHosts = table.ownedHosts ?? []
        self.secrets = ActionRules.TableSecrets(table, directory: host.directory)
        self.settings = table.settings ?? HAProxySettings()
        let trusted = self.settings.trustedProxies.compactMap { CIDR($0) }
        self.files[RequestRules.trustedFile] = trusted.map { "\($0)\n" }.joined()
        self.files[RequestRules.insidersFile] = table.insiders?.compactMap(Self.source).joined()
        for port in table.ports { self.add(port, keyPairs: table.keyPairs) }
        for (head, lines) in self.sharedSections.sorted(by: { $0.key < $1.key }) { self.add(head, lines) }
        if !self.scripts.isEmpty {
            self.add(
                "frontend mirror",
                [
                    "bind \(Self.innerAddress("mirror"))",
                    "http-request set-var(txn.host) req.fhdr(host),field(1,:)",
                    "http-request set-var(txn.route) req.fhdr(\(LuaScript.backendHeader))",
                    "http-request del-header \(LuaScript.backendHeader)", "use_backend %[var(txn.route)]",
                ]
            )
        }
        let files = self.files.sorted { $0.key < $1.key }.map { $0.key + "\n" + $0.value }
        let services = self.backends.map { $0.service?.port ?? "" }
        let parts = [self.text { _ in [] }] + files + services
        self.digest = HashName.sha256(parts.joined(separator: "\n") + (host.bundle ?? ""))
    }

    /// Returns the line of a list of clients; nil unless the text is an address or a range.
    private static func source(_ text: String) -> String? {
        (CIDR(text)?.description ?? IPAddress(text)?.description).map { $0 + "\n" }
    }

    /// False if it has no frontend, without which HAProxy does not start.
    var listens: Bool { !self.frontends.isEmpty }

    /// The name of the file of a key pair.
    static func file(ofKeyPair name: String) -> String { HashName.sha256(name).prefix(32) + ".pem" }

    /// The configuration file.
    func text(endpoints: (ServiceBackend) -> [ServerAddress]) -> String {
        // Servers take most of the time of a large reload.
        let spare = self.backends.count > 1000 ? 0 : 4
        let backends = self.backends.map { backend in
            let servers = backend.service.map(endpoints).map {
                backend.isHashed ? ServerSlots.hashedLines(for: $0) : ServerSlots.lines(for: $0, spare: spare)
            }
            return Self.section("backend \(backend.name)", backend.lines + (servers ?? []))
        }
        return ([self.global, Self.defaults] + self.frontends + backends).joined(separator: "\n")
    }

    private var directory: String { HAProxyText.literal(self.host.directory).replacing("%%", with: "%") }

    private var scripts: [String] {
        LuaScript.all.map(\.file).filter { self.files[$0] != nil }
    }

    private var global: String {
        let directory = self.directory
        let lines = [
            "description table\(self.digest)", "default-path config",
            // For `normalize-uri`.
            "expose-experimental-directives",
            // With SO_REUSEPORT a Gateway could take a share of another program's connections.
            "noreuseport", "fd-hard-limit 100000",
            // A buffer holds a head of 64 KiB, its index, and 16 KiB of fields that rules add.
            "tune.bufsize 86016", "tune.maxrewrite 16384", "tune.http.maxhdr 256",
            // Former workers finish their connections, within limits.
            "hard-stop-after 1h", "mworker-max-reloads 50",
            "ssl-load-extra-files none", "ssl-default-bind-options ssl-min-ver TLSv1.2",
            // Nothing uses HAProxy's own HTTP client, for which each reload would spend 0.1 s on the system's CAs.
            "httpclient.ssl.verify none",
        ]
        // The path is absolute, because threads load the script after the default path no longer applies.
        let script = self.scripts.map { "lua-load-per-thread \(directory)/\($0)" }
        // Each thread gets Lua objects for all backends, which take 0.1 s of a reload and 15 MB for 5,000 of them.
        let threadsMax = min(max(20_000 / max(self.backends.count, 1), 4), 64)
        let threads = threadsMax < self.host.processors ? ["nbthread \(threadsMax)"] : []
        return Self.section("global", lines + threads + script)
    }

    private static let defaults = Self.section(
        "defaults",
        [
            "mode http", "balance roundrobin", "retries 3", "option redispatch 1",
            // At a reload a client could be sending on a connection that looks idle.
            "option idle-close-on-response",
            "timeout connect 2s", "timeout http-request 30s", "timeout http-keep-alive 30s", "timeout client 10m",
            "timeout server 60s", "timeout tunnel 1h",
        ]
    )

    private static func section(_ head: String, _ lines: [String]) -> String {
        head + "\n" + lines.map { "    \($0)\n" }.joined()
    }

    private mutating func add(_ head: String, _ lines: [String]) { self.frontends.append(Self.section(head, lines)) }

    /// Returns the address of an internal socket, which trusts its peer to name the client and the backend.
    ///
    /// It is a file in HAProxy's working directory, which other users cannot enter. An abstract socket would be open to
    /// every process in the node's network namespace.
    private static func innerAddress(_ name: String) -> String { "unix@inner-\(name).sock" }

    private mutating func add(_ port: RoutingTable.Port, keyPairs: [String: String]) {
        var addresses = ["0.0.0.0:\(port.number)"] + (self.host.hasIPv6 ? [":::\(port.number) v6only"] : [])
        let certificates = port.certificates.filter { keyPairs[$0.keyPair] != nil }
        if !port.passthrough.isEmpty {
            self.addPassthrough(port, terminating: certificates, at: addresses)
            addresses = [Self.innerAddress("\(port.number)") + " accept-proxy"]
        }
        guard !port.isTCP, !port.isTLS || !certificates.isEmpty else { return }
        let options = port.isTLS ? self.tlsOptions(certificates, port: port, keyPairs: keyPairs) : ""
        let rules = RequestRules(port: port, settings: self.settings)
        let request = (port.passthrough.isEmpty ? rules.connection : []) + rules.lines
        let matcher = RuleMatcher(directive: "http-request", name: "http-\(port.number)")
        self.add(
            "frontend \(matcher.name)",
            addresses.map { "bind \($0)\(options)" } + request
                + CertificateList.clientAuthorityRules(for: port) + self.lines(of: matcher, for: port.rules, at: port)
                + ["default_backend \(self.backend(for: RoutingAction(target: .status(404))))"]
        )
    }

    /// The placeholder action for the port's own TLS frontend among the passthrough rules.
    private static let termination = RoutingAction(target: .status(0))

    private mutating func addPassthrough(
        _ port: RoutingTable.Port,
        terminating: [RoutingTable.Certificate],
        at addresses: [String]
    ) {
        let matcher = RuleMatcher(directive: "tcp-request content", name: "tls-\(port.number)")
        self.backendNames[Self.termination] = "terminate-\(port.number)"
        let own = terminating.map {
            RoutingRule(host: $0.host, choices: [.init(action: Self.termination)], scopes: $0.scopes)
        }
        let opening =
            ["mode tcp", "timeout client 1h"] + RequestRules(port: port, settings: self.settings).connection
            + (self.settings.logsAccess ? AccessLog.connectionLines : [])
        let inspection = [
            "tcp-request inspect-delay 10s",
            "tcp-request content reject unless { req.ssl_hello_type 1 }",
            "tcp-request content set-var(txn.host) str()", "tcp-request content set-var(txn.host) req.ssl_sni,lower",
        ]
        self.add(
            "frontend \(matcher.name)",
            addresses.map { "bind \($0)" } + opening + (port.isTCP ? [] : inspection)
                + self.lines(of: matcher, for: port.passthrough + own, at: port)
                // A wildcard certificate also serves the hosts of other scopes.
                + (own.isEmpty ? [] : ["default_backend terminate-\(port.number)"])
        )
        let server = "server inner \(Self.innerAddress("\(port.number)")) send-proxy-v2"
        self.add("backend terminate-\(port.number)", ["mode tcp", server])
    }

    private mutating func lines(of matcher: RuleMatcher, for rules: [RoutingRule], at port: RoutingTable.Port)
        -> [String]
    {
        var matcher = matcher
        let isHTTP = matcher.directive == "http-request"
        matcher.add(rules, owned: port.hasOwnedHosts ? self.ownedHosts : []) { action in
            guard !isHTTP, action != Self.termination, case .status = action.target else {
                return self.backend(for: action)
            }
            // A status means nothing to a client that does not speak HTTP.
            self.sharedSections["backend closed"] = ["mode tcp", "tcp-request content reject"]
            return "closed"
        }
        self.files.merge(matcher.maps) { old, _ in old }
        let diversions = [
            (BodyLimit.mapFile, BodyLimit.diversion), (BackendSection.upgradesFile, BackendSection.upgradeDiversion),
        ]
        let needed = diversions.filter { file, _ in isHTTP && self.files[file] != nil }.map { _, rule in rule }
        return matcher.lines + needed + ["use_backend %[var(txn.route)]"]
    }

    private mutating func tlsOptions(
        _ certificates: [RoutingTable.Certificate],
        port: RoutingTable.Port,
        keyPairs: [String: String]
    ) -> String {
        for name in Set(certificates.map(\.keyPair)) { self.files[Self.file(ofKeyPair: name)] = keyPairs[name] }
        let owners = port.hasOwnedHosts ? self.ownedHosts : []
        let list = CertificateList(certificates, hosts: port.rules.map(\.host), owners: owners, keyPairs: keyPairs)
        self.files["\(port.number).list"] = list.text
        self.omissions += list.narrowed.map {
            "too many hosts below \($0.text) have their own certificate, so that it serves only hosts that rules name"
        }
        let options = " ssl crt-list \(port.number).list alpn h2,http/1.1" + (list.standard == nil ? " strict-sni" : "")
        let clients = port.certificates.compactMap(\.clients)
        guard !clients.isEmpty else { return options }
        for name in Set(clients.map(\.authority)) { self.files[Self.file(ofKeyPair: name)] = keyPairs[name] }
        self.files["\(port.number)-clients.map"] = list.clientAuthorities
        // Sessions are not resumed, so that every client is verified with the CA of the name that it asks for now.
        self.sharedSections["global"] = ["tune.ssl.cachesize 0"]
        // Where the handshake need not fail, the guards answer a bad certificate with a status.
        let leniency = clients.contains(where: \.isRequired) ? "" : " ca-ignore-err all crt-ignore-err all"
        return options + " no-tls-tickets" + leniency
    }

    /// Returns the name of an action's backend, adding it if needed. Equal actions share a backend and its connections.
    private mutating func backend(for action: RoutingAction) -> String {
        if let name = self.backendNames[action] { return name }
        var name = (action.origin?.backendPrefix ?? "") + "b\(self.backendNames.count)"
        if case .service(let service) = action.target {
            name += HAProxyText.name("_\(service.namespace)_\(service.name)")
        }
        self.backendNames[action] = name
        let rules = ActionRules(action, secrets: self.secrets) { (Self.innerAddress("mirror"), self.backend(for: $0)) }
        self.files.merge(rules.files) { old, _ in old }
        self.sharedSections.merge(rules.sections) { old, _ in old }
        let section = BackendSection(name: name, action: action, rules: rules) { mirrored in
            self.files[LuaScript.mirror.file] = LuaScript.mirror.text
            return "\(Self.innerAddress("mirror")) \(self.backend(for: RoutingAction(target: .service(mirrored))))"
        }
        self.backends.append(section)
        if let copy = section.upgradingCopy {
            self.backends.append(copy)
            self.files[BackendSection.upgradesFile, default: ""] += "\(name) \(copy.name)\n"
        }
        if action.options.bodyBytesMax != nil, section.service != nil {
            let copy = section.countingCopy
            self.backends.append(copy)
            self.files[BodyLimit.mapFile, default: ""] += "\(name) \(copy.name)\n"
            self.files[LuaScript.body.file] = LuaScript.body.text
        }
        return name
    }
}
