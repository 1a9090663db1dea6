internal import Identity

/// The `crt-list` of one port, which tells HAProxy the certificate for each server name.
///
/// HAProxy's own choice is not the one that we want. It prefers an ECDSA wildcard to an exact RSA certificate, its
/// wildcards stand for one label only, and it serves a certificate without a filter for any name in it. So every name
/// is assigned here, and each wildcard excludes the names below it that have a certificate of their own.
struct CertificateList {
    /// HAProxy reads lines of 64 KiB and 2,048 words at most.
    private static let lineBytesMax = 60_000
    private static let lineWordsMax = 2000
    /// The number of names per line, which fits even the longest names. Each line costs a TLS context.
    private static let namesPerLine = 200

    /// The wildcards that are served only for the hosts that rules name, since they have too many exclusions.
    private(set) var narrowed: [HostPattern] = []
    /// The first certificate without a host, which serves clients that ask for no name or an unknown one.
    private(set) var standard: RoutingTable.Certificate?
    /// The certificates by exact hosts and one-label wildcards, which is what HAProxy's filters can be.
    private var assigned: [HostPattern: RoutingTable.Certificate] = [:]
    /// For each wildcard, the names below it that have another certificate.
    private var exclusions: [HostPattern: [String]] = [:]
    private let keyPairs: [String: String]

    /// - Parameter hosts: the hosts of the port's rules.
    init(
        _ certificates: [RoutingTable.Certificate],
        hosts: [HostPattern],
        owners: [RoutingTable.OwnedHost],
        keyPairs: [String: String]
    ) {
        let asked = Dictionary(certificates.map { ($0.host, $0) }) { first, _ in first }
        func closest(to host: HostPattern) -> RoutingTable.Certificate? {
            asked[host] ?? host.wildcards.lazy.compactMap { asked[$0] }.first
        }
        func names(in certificate: RoutingTable.Certificate) -> [HostPattern] {
            let names = (try? X509Certificate(pem: keyPairs[certificate.keyPair] ?? ""))?.dnsNames ?? []
            return names.map { HostPattern(ingress: $0.lowercased()) }.filter { $0 != .any && $0.isValid }
        }
        self.standard = asked[.any]
        self.keyPairs = keyPairs
        var read: Set<String> = []
        let deep = certificates.filter { $0.host == .descendant(of: $0.host.domain) }
        let deepNames = deep.filter { read.insert($0.keyPair).inserted }.flatMap(names)
        for host in Set((certificates.map(\.host) + hosts + deepNames).map(Self.filter)) where host != .any {
            self.assigned[host] = closest(to: host)
        }
        // A certificate without a host serves the names that it lists, unless another namespace's certificate does.
        read = []
        for certificate in certificates where certificate.host == .any && read.insert(certificate.keyPair).inserted {
            for host in names(in: certificate) where asked[host] == nil {
                let other = self.assigned[host] ?? closest(to: host)
                let isOwnWildcard = other?.host != .any && other?.scopes?.first == certificate.scopes?.first
                if other == nil || isOwnWildcard { self.assigned[host] = certificate }
            }
        }
        if let standard = self.standard, standard.scopes == [] {
            self.keep(standard, listing: Set(names(in: standard)), for: owners.filter { asked[$0.host] == nil })
        }
        self.resolveWildcards()
    }

    /// The content of the file.
    var text: String {
        var lines: [String] = []
        var names: [String: [String]] = [:]
        for (host, certificate) in self.assigned {
            let file = self.words(for: certificate)
            let filter = Self.word(for: host)
            if let excluded = self.exclusions[host] {
                lines.append(([file, filter] + excluded.sorted()).joined(separator: " "))
            } else {
                names[file, default: []].append(filter)
            }
        }
        for (file, filters) in names.mapValues({ $0.sorted() }) {
            lines += stride(from: 0, to: filters.count, by: Self.namesPerLine).map { start in
                ([file] + filters[start...].prefix(Self.namesPerLine)).joined(separator: " ")
            }
        }
        // The first line is the default.
        let first = self.standard.map { ["\(self.words(for: $0)) !*"] } ?? []
        return (first + lines.sorted()).map { $0 + "\n" }.joined()
    }

    /// The map from server names to the CA files that verify their clients. `*` stands for all other names.
    var clientAuthorities: String {
        let all = self.assigned.map { (Self.word(for: $0), $1) } + (self.standard.map { [("*", $0)] } ?? [])
        return all.map { "\($0) \(self.authorityFile(of: $1) ?? "none")\n" }.sorted().joined()
    }

    /// Returns the rules that set `txn.client_ca` from that map.
    static func clientAuthorityRules(for port: RoutingTable.Port) -> [String] {
        guard port.isTLS, port.certificates.contains(where: { $0.clients != nil }) else { return [] }
        return ["ssl_fc_sni,lower", "ssl_fc_sni,lower,regsub(^[^.]*,*)", "str(*)"].map {
            "http-request set-var(txn.client_ca,ifnotset) \($0),map_str(\(port.number)-clients.map)"
        }
    }

    private func authorityFile(of certificate: RoutingTable.Certificate) -> String? {
        guard let name = certificate.clients?.authority, self.keyPairs[name] != nil else { return nil }
        return HAProxyConfiguration.file(ofKeyPair: name)
    }

    /// Returns a certificate's file and options.
    private func words(for certificate: RoutingTable.Certificate) -> String {
        let file = HAProxyConfiguration.file(ofKeyPair: certificate.keyPair)
        guard let clients = certificate.clients, let authority = self.authorityFile(of: certificate) else {
            return file
        }
        let revoked = self.keyPairs[clients.authority]?.contains("X509 CRL") == true ? " crl-file \(authority)" : ""
        return "\(file) [verify \(clients.isRequired ? "required" : "optional") ca-file \(authority)\(revoked)]"
    }

    /// Gives the administrator's certificate back to the owned hosts that it lists, where that of another namespace
    /// would serve them.
    private mutating func keep(
        _ standard: RoutingTable.Certificate,
        listing listed: Set<HostPattern>,
        for owners: [RoutingTable.OwnedHost]
    ) {
        for owner in owners where owner.host == .exact(owner.host.domain) {
            let wildcard = owner.host.wildcards.first ?? owner.host
            let serving = self.assigned[owner.host] ?? self.assigned[wildcard]
            let isForeign = serving?.scopes?.contains(owner.scope) == false
            if isForeign, !listed.isDisjoint(with: [owner.host, wildcard]) { self.assigned[owner.host] = standard }
        }
    }

    /// Gives each wildcard its exclusions, and drops the names that it serves anyway.
    private mutating func resolveWildcards() {
        var covered: [HostPattern: [HostPattern]] = [:]
        for (host, certificate) in self.assigned where host == .exact(host.domain) {
            guard let wildcard = host.wildcards.first, let other = self.assigned[wildcard] else { continue }
            if other.keyPair == certificate.keyPair, other.clients == certificate.clients {
                covered[wildcard, default: []].append(host)
            } else {
                self.exclusions[wildcard, default: []].append("!" + Self.word(for: host))
            }
        }
        for (wildcard, words) in self.exclusions
        where words.count > Self.lineWordsMax || words.reduce(0, { $0 + $1.utf8.count + 1 }) > Self.lineBytesMax {
            self.assigned[wildcard] = nil
            covered[wildcard] = nil
            self.narrowed.append(wildcard)
        }
        self.narrowed.sort { $0.domain < $1.domain }
        for host in covered.values.joined() { self.assigned[host] = nil }
    }

    private static func filter(for host: HostPattern) -> HostPattern {
        host == .descendant(of: host.domain) ? .child(of: host.domain) : host
    }

    private static func word(for host: HostPattern) -> String {
        (host == .exact(host.domain) ? "" : "*.") + HAProxyText.name(host.domain)
    }
}
