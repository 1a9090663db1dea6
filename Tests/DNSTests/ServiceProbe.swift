import Core
import DNSMessages
import Documents
import KubernetesAPI
import Testing
import Wire

@testable import DNS

/// A `NameService` of `cluster.local`, with the objects that tests give it and the queries that they ask.
struct ServiceProbe {
    var service = NameService(zone: ClusterZone(domain: WireName(known: "cluster.local")))
    var now = Instant(nanosecondsSinceEpoch: 0)
    /// One for all queries, as the listener has it.
    var exchange = DNSExchange()

    init(isListed: Bool = true) {
        guard isListed else { return }
        self.service.answers.zone.replaceServices([])
        self.service.answers.zone.replaceSlices([])
    }

    static func entry(_ name: String, _ spec: String) throws -> ZoneEntry {
        let yaml = "{metadata: {namespace: default, name: \(name)}, spec: {\(spec)}}"
        return try #require(ZoneEntry(try CoreV1.Service(json: YAMLReader.value(Array(yaml.utf8)).encoded)))
    }

    mutating func add(service name: String, _ spec: String) throws {
        let entry = try Self.entry(name, spec)
        self.service.answers.zone.setService(entry, for: entry.key)
    }

    mutating func add(slice name: String, of service: String, labels: String = "", _ body: String) throws {
        let yaml =
            "{metadata: {namespace: default, labels: {kubernetes.io/service-name: \(service), \(labels)}}, \(body)}"
        let slice = try DiscoveryV1.EndpointSlice(json: YAMLReader.value(Array(yaml.utf8)).encoded)
        self.service.answers.zone.setSlice(ZoneEntry(slice), named: name)
    }

    /// A name that ends in `~` is one of the Services of the namespace `default`.
    static func query(_ text: String, _ type: DNSType = .a, size: UInt16? = nil) throws -> DNSMessage {
        var query = DNSMessage(id: 21)
        let name = try #require(DNSName(text.replacing("~", with: ".default.svc.cluster.local")))
        query.questions = [DNSQuestion(name: name, type: type)]
        query.extensions = size.map { .init(udpSizeBytesMax: $0) }
        return query
    }

    mutating func outcome(_ bytes: [UInt8], overTCP: Bool = false) -> NameService.Outcome {
        self.exchange.query.bytes = bytes
        self.exchange.overTCP = overTCP
        return self.service.respond(to: &self.exchange, now: self.now)
    }

    mutating func reply(to query: DNSMessage, overTCP: Bool = false) throws -> DNSMessage {
        let outcome = self.outcome(query.bytes(), overTCP: overTCP)
        try #require(outcome == .answered)
        return try DNSMessage(bytes: self.exchange.reply.bytes)
    }

    /// The reply in short: see `DNSMessage.summary`.
    mutating func ask(_ name: String, _ type: DNSType = .a) throws -> String {
        guard case .answered = self.outcome(try Self.query(name, type).bytes()) else { return "pending" }
        return try DNSMessage(bytes: self.exchange.reply.bytes).summary
    }
}

extension DNSMessage {
    /// The data of the answers in order of their texts, or else the reason that there are none.
    var summary: String {
        guard self.answers.isEmpty else { return self.answers.map(\.text).sorted().joined(separator: ", ") }
        return [0: "NODATA", 2: "SERVFAIL", 3: "NXDOMAIN", 5: "REFUSED"][self.responseCode.rawValue] ?? "?"
    }
}

extension DNSRecord {
    var text: String {
        let text: String =
            switch self.data {
            case .a(let bytes), .aaaa(let bytes): IPAddress(bytes: bytes)?.description ?? "?"
            case .cname(let name), .ptr(let name), .ns(let name): "\(name)"
            case .srv(_, _, let port, let target): "\(target):\(port)"
            case .txt(let strings): String(decoding: strings.joined(), as: UTF8.self)
            case .soa(let authority): "SOA \(authority.minimumSeconds)"
            default: "?"
            }
        return text.replacing(".default.svc.cluster.local.", with: "~")
    }
}
