internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The certificates of the Ingresses' hosts, and the default certificate for the hosts that have none.
struct IngressCertificates {
    /// The Secret of the self-signed default certificate, which the controller creates when it is missing.
    static let selfSigned = ObjectKey(namespace: PublishedTable.namespace, name: "martlet-ingress-default-certificate")

    /// True if some Ingress is meant to be served over HTTPS.
    private(set) var isWanted = false
    /// The hosts that `spec.tls` names, whether their Secrets are usable or not.
    private var named: Set<HostClaim> = []
    private var served: [HostPattern: (owner: ObjectKey, secret: ObjectKey, pem: String)] = [:]
    /// The certificate of the oldest `tls` entry without a host, which serves only the names that it lists.
    private var hostless: (pair: (secret: ObjectKey, pem: String), scopes: [RoutingScope])?

    /// The proxies' port for HTTPS.
    private let port: Int

    init(port: Int) { self.port = port }

    /// Makes that Secret, with a new key.
    static func makeSelfSigned(now: Instant) throws -> CoreV1.Secret {
        let authority = try CertificateAuthority(commonName: "Martlet ingress", now: now)
        var profile = CertificateProfile(commonName: "Martlet ingress default certificate", usages: [.server])
        profile.dnsNames = ["ingress.local"]
        profile.validity = .seconds(9 * 365 * 86_400)
        let pair = try authority.issue(profile, now: now)
        return CoreV1.Secret {
            $0.metadata.namespace = Self.selfSigned.namespace
            $0.metadata.name = Self.selfSigned.name
            $0.data = ["tls.crt": Array(pair.certificatePEM.utf8), "tls.key": Array(pair.privateKeyPEM.utf8)]
        }
    }

    /// The Ingress whose certificate a host has.
    func owner(of host: HostPattern) -> ObjectKey? { self.served[host]?.owner }

    /// True if an Ingress of the namespace asks for TLS for the host.
    func isSecured(_ claim: HostClaim) -> Bool {
        !self.named.isEmpty
            && ([claim.host, .any] + claim.host.wildcards.prefix(1)).contains {
                self.named.contains(HostClaim(host: $0, namespace: claim.namespace))
            }
    }

    /// Serves an Ingress's certificates, and returns their problems.
    mutating func add(_ source: IngressSource, to builder: inout TableBuilder) -> [FieldProblem] {
        let spec = source.ingress.spec
        let annotations = source.annotations
        let key = source.key
        guard annotations.canary == nil, !annotations.isPassthrough else { return [] }
        if !spec.tls.isEmpty || annotations.wantsTLS || annotations.redirectsAlways { self.isWanted = true }
        var problems: [FieldProblem] = []
        for (index, tls) in spec.tls.enumerated() {
            let field = "spec.tls[\(index)]"
            let secret = ObjectKey(namespace: key.namespace, name: tls.secretName)
            var pem: String?
            do {
                if !secret.name.isEmpty {
                    pem = try builder.keyPair(secret, for: key.namespace, at: "\(field).secretName")
                }
            } catch {
                problems.append(error)
            }
            let names = tls.hosts.isEmpty ? spec.rules.map(\.host) : tls.hosts
            for host in (names.isEmpty ? [""] : names).map(HostPattern.init(ingress:)) {
                if let problem = builder.owners.problem(with: source.claim(to: host), at: "\(field).hosts") {
                    problems.append(problem)
                    continue
                }
                self.named.insert(source.claim(to: host))
                guard let pem else { continue }
                if let other = self.served[host], other.pem != pem {
                    let text = "\"\(host.text)\" has the certificate of the Ingress \(other.owner)"
                    problems.append(FieldProblem(FieldProblem.hostConflict, at: "\(field).hosts", text))
                }
                self.serve((secret, pem), for: host, of: source, in: &builder)
            }
        }
        return problems
    }

    /// Gives aliases without a certificate that of their host.
    mutating func addAliases(of source: IngressSource, to builder: inout TableBuilder) {
        for rule in source.rules where rule.host != rule.original {
            guard let main = self.served[rule.original], main.owner.namespace == source.key.namespace,
                builder.owners.problem(with: source.claim(to: rule.host), at: "") == nil
            else { continue }
            self.serve((main.secret, main.pem), for: rule.host, of: source, in: &builder)
        }
    }

    private mutating func serve(
        _ pair: (secret: ObjectKey, pem: String),
        for host: HostPattern,
        of source: IngressSource,
        in builder: inout TableBuilder
    ) {
        guard self.served[host] == nil else { return }
        self.served[host] = (source.key, pair.secret, pair.pem)
        // The first certificate without a host is the default, which no namespace may supply.
        guard host != .any else { return self.hostless = (pair, source.scopes) }
        builder.serve(pair, for: host, port: self.port, scopes: source.scopes)
    }

    /// Serves the default certificate. Returns the problem if the one that the settings name cannot be used.
    func addDefault(to builder: inout TableBuilder) -> FieldProblem? {
        guard self.isWanted || builder.settings.defaultCertificate != nil else { return nil }
        var problem: FieldProblem?
        for key in builder.settings.defaultSecrets {
            do {
                let pem = try builder.keyPair(key, for: "", at: "--ingress-default-certificate")
                builder.serve((key, pem), for: .any, port: self.port, scopes: [])
                if let (pair, scopes) = self.hostless {
                    builder.serve(pair, for: .any, port: self.port, scopes: scopes)
                }
                break
            } catch {
                if key != Self.selfSigned { problem = error }
            }
        }
        return problem
    }

    /// Has the handshakes for some hosts ask for a client certificate.
    static func verify(_ hosts: [(claim: HostClaim, authority: String)], on port: inout RoutingTable.Port) {
        var places = Dictionary(zip(port.certificates.map(\.host), 0...)) { first, _ in first }
        for (claim, authority) in hosts {
            let host = claim.host
            guard let nearest = ([host] + host.wildcards + [.any]).lazy.compactMap({ places[$0] }).first else {
                continue
            }
            let place = places[host] ?? port.certificates.count
            if places.updateValue(place, forKey: host) == nil {
                let scopes = [RoutingScope(namespace: claim.namespace)]
                port.certificates.append(.init(host: host, keyPair: port.certificates[nearest].keyPair, scopes: scopes))
            }
            if port.certificates[place].clients == nil {
                port.certificates[place].clients = .init(authority: authority)
            }
        }
    }
}

extension IngressSettings {
    /// The Secrets that can be the default certificate, the preferred one first. No namespace is charged for them.
    var defaultSecrets: [ObjectKey] { [self.defaultCertificate, IngressCertificates.selfSigned].compactMap(\.self) }
}
