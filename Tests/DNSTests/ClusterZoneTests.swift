import Core
import DNSMessages
import Testing

@testable import DNS

/// The records of DNS-Based Service Discovery 1.1.0, as a client gets them.
struct ClusterZoneTests {
    private var probe = ServiceProbe()

    init() throws {
        let ports = "ports: [{name: http, port: 80, protocol: TCP}, {name: dns, port: 53, protocol: UDP}]"
        try self.probe.add(service: "web", "clusterIPs: [10.96.0.7, 'fd00:96::7'], \(ports)")
        try self.probe.add(service: "old", "clusterIP: 10.96.0.8, ports: [{port: 81}]")
        try self.probe.add(service: "mail", "type: ExternalName, externalName: mail.example.org")
        for name in ["db", "idle"] { try self.probe.add(service: name, "clusterIPs: [None]") }
        for (name, prefix) in [("v4", "10.244.0."), ("v6", "fd00:244::")] {
            let endpoints = """
                {addresses: ['\(prefix)5'], hostname: db-0}, {addresses: ['\(prefix)6']}, \
                {addresses: ['\(prefix)7'], hostname: db-2, conditions: {ready: false}}
                """
            try self.probe.add(slice: name, of: "db", "ports: [{name: sql, port: 5432}], endpoints: [\(endpoints)]")
        }
    }

    private static func reverse(_ last: Int, of prefix: String) -> String {
        let digits = prefix + String(repeating: "0", count: 31 - prefix.count) + "\(last)"
        return digits.reversed().map { "\($0)." }.joined() + "ip6.arpa"
    }

    private static let cases: [(name: String, type: DNSType, answer: String)] = [
        ("dns-version.cluster.local", .txt, "1.1.0"),
        ("cluster.local", .soa, "SOA 5"),
        ("cluster.local", .ns, "kube-dns.kube-system.svc.cluster.local."),
        ("WEB.Default.svc.CLUSTER.local", .a, "10.96.0.7"),
        ("web~", .aaaa, "fd00:96::7"),
        ("old~", .aaaa, "NODATA"),
        ("_http._tcp.web~", .srv, "web~:80"),
        ("_dns._udp.web~", .srv, "web~:53"),
        ("_dns._tcp.web~", .srv, "NXDOMAIN"),
        ("_http._tcp.web~", .a, "10.96.0.7"),
        ("web~", .srv, "web~:53, web~:80"),
        ("_tcp.web~", .srv, "NXDOMAIN"),
        ("7.0.96.10.in-addr.arpa", .ptr, "web~"),
        (Self.reverse(7, of: "fd000096"), .ptr, "web~"),
        ("db~", .a, "10.244.0.5, 10.244.0.6"),
        ("db~", .aaaa, "fd00:244::5, fd00:244::6"),
        ("db-0.db~", .a, "10.244.0.5"),
        ("db-0.db~", .aaaa, "fd00:244::5"),
        ("10-244-0-6.db~", .a, "10.244.0.6"),
        ("fd00-244--6.db~", .aaaa, "fd00:244::6"),
        ("db-2.db~", .a, "NXDOMAIN"),
        ("_sql._tcp.db~", .srv, "10-244-0-6.db~:5432, db-0.db~:5432, fd00-244--6.db~:5432"),
        ("5.0.244.10.in-addr.arpa", .ptr, "db-0.db~"),
        (Self.reverse(5, of: "fd000244"), .ptr, "db-0.db~"),
        ("idle~", .a, "NXDOMAIN"),
        ("mail~", .cname, "mail.example.org."),
        ("mail~", .a, "pending"),
        ("10-244-0-9.default.pod.cluster.local", .a, "10.244.0.9"),
        ("fd00-244--9.default.pod.cluster.local", .aaaa, "fd00:244::9"),
        ("10-244-0-9.default.pod.cluster.local", .aaaa, "NODATA"),
        ("10-244-0-256.default.pod.cluster.local", .a, "NXDOMAIN"),
        ("default.svc.cluster.local", .a, "NODATA"),
        ("svc.cluster.local", .a, "NODATA"),
        ("other.svc.cluster.local", .a, "NXDOMAIN"),
        ("example.org~", .a, "NXDOMAIN"),
        ("x.cluster.local", .a, "NXDOMAIN"),
        ("xcluster.local", .a, "pending"),
        ("7.0.244.10.in-addr.arpa", .ptr, "pending"),
        ("07.0.96.10.in-addr.arpa", .ptr, "pending"),
    ]

    @Test mutating func everyNameOfTheSpecificationIsAnswered() throws {
        for (name, type, answer) in Self.cases { #expect(try self.probe.ask(name, type) == answer, "\(name) \(type)") }
    }

    @Test mutating func denialsSayHowLongTheyHold() throws {
        self.probe.service.configure(try CorefileReader(". {\n kubernetes {\n ttl 17\n }\n}").corefile)
        for name in ["nope~", "old~"] {
            let reply = try self.probe.reply(to: ServiceProbe.query(name, .aaaa))
            #expect(reply.id == 21 && reply.isAuthoritative)
            #expect(
                reply.authorities.map { "\($0.name) \($0.timeToLiveSeconds) \($0.text)" } == [
                    "cluster.local. 17 SOA 17"
                ]
            )
        }
    }

    @Test mutating func theTargetsOfPortsComeWithTheirAddresses() throws {
        let reply = try self.probe.reply(to: ServiceProbe.query("_sql._tcp.db~", .srv))
        let own = reply.additionals.filter { "\($0.name)" == "db-0.db.default.svc.cluster.local." }
        #expect(reply.additionals.count == 4 && own.map(\.text) == ["10.244.0.5", "fd00:244::5"])
    }

    @Test mutating func eachEndpointComesFirstSometimes() throws {
        let first = try (0..<60).map { _ in try self.probe.reply(to: ServiceProbe.query("db~")).answers.first?.text }
        #expect(Set(first) == ["10.244.0.5", "10.244.0.6"])
    }

    @Test mutating func aRepeatedAddressHasItsNamesOnce() throws {
        let endpoints = ["a", "a", "b"].map { "{addresses: [10.9.9.9, 10.9.9.9], hostname: \($0)}" }
        try self.probe.add(slice: "more", of: "db", "endpoints: [\(endpoints.joined(separator: ", "))]")
        #expect(try self.probe.ask("9.9.9.10.in-addr.arpa", .ptr) == "a.db~, b.db~")
        try self.probe.add(slice: "more", of: "db", "endpoints: []")
        #expect(try self.probe.ask("9.9.9.10.in-addr.arpa", .ptr) == "pending")
    }

    @Test mutating func namesFollowTheirObjects() throws {
        // A slice may come before its Service, and an address be in two Services.
        try self.probe.add(slice: "all", of: "all", "endpoints: [{addresses: [10.244.0.5], hostname: one}]")
        #expect(try self.probe.ask("all~") == "NXDOMAIN")
        try self.probe.add(service: "all", "clusterIP: None")
        #expect(try self.probe.ask("all~") == "10.244.0.5")
        #expect(try self.probe.ask("5.0.244.10.in-addr.arpa", .ptr) == "db-0.db~, one.all~")
        try self.probe.add(slice: "v4", of: "db", "endpoints: [{addresses: [10.244.0.8]}]")
        #expect(try self.probe.ask("5.0.244.10.in-addr.arpa", .ptr) == "one.all~")
        #expect(try self.probe.ask("db~") == "10.244.0.8")
        self.probe.service.answers.zone.replaceSlices([])
        #expect(try self.probe.ask("db~") == "NXDOMAIN")
        #expect(try self.probe.ask("5.0.244.10.in-addr.arpa", .ptr) == "pending")
        self.probe.service.answers.zone.replaceServices([try ServiceProbe.entry("web", "clusterIP: 10.96.0.8")])
        #expect(try [self.probe.ask("old~"), self.probe.ask("web~")] == ["NXDOMAIN", "10.96.0.8"])
        #expect(try self.probe.ask("8.0.96.10.in-addr.arpa", .ptr) == "web~")
        #expect(try self.probe.ask("7.0.96.10.in-addr.arpa", .ptr) == "pending")
        self.probe.service.answers.zone.replaceServices([])
        #expect(try self.probe.ask("default.svc.cluster.local") == "NXDOMAIN")
    }

    @Test mutating func endpointsHaveNamesBehindAServiceWithAnAddress() throws {
        let managed = "endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io"
        try self.probe.add(
            slice: "web",
            of: "web",
            labels: managed,
            "endpoints: [{addresses: [10.244.0.9], hostname: a}]"
        )
        #expect(try [self.probe.ask("a.web~"), self.probe.ask("web~")] == ["10.244.0.9", "10.96.0.7"])
        #expect(try self.probe.ask("9.0.244.10.in-addr.arpa", .ptr) == "a.web~")
    }

    @Test(arguments: [
        (". {\nkubernetes local other.local\n}", "web~", "10.96.0.7"),
        (". {\nkubernetes local other.local\n}", "web.default.svc.other.local", "10.96.0.7"),
        (". {\nkubernetes corp.test\n}", "www.corp.test", "NXDOMAIN"),
        (". {\nkubernetes corp.test {\nfallthrough\n}\n}", "www.corp.test", "pending"),
        (". {\nkubernetes corp.test\n}\ncorp.test {\nforward . 192.0.2.1\n}", "www.corp.test", "pending"),
        (". {\nhosts {\n10.0.0.1 a.test\n}\nhosts {\n10.0.0.2 b.test\n}\n}", "a.test", "10.0.0.1"),
    ])
    mutating func onePartOfACorefileHidesNoOther(corefile: String, name: String, answer: String) throws {
        self.probe.service.configure(try CorefileReader(corefile).corefile)
        #expect(try self.probe.ask(name) == answer)
    }

    @Test mutating func anAnswerDrawsOnALimitedNumberOfTargets() throws {
        let ports = (1...200).map { "{name: p\($0), port: 1}" }.joined(separator: ", ")
        let endpoints = (1...200).map { "{addresses: [10.9.9.\($0)], hostname: a}" }.joined(separator: ", ")
        try self.probe.add(slice: "idle", of: "idle", "ports: [\(ports)], endpoints: [\(endpoints)]")
        let reply = try self.probe.reply(to: ServiceProbe.query("idle~", .srv), overTCP: true)
        #expect(reply.summary == "a.idle~:1")
        #expect(reply.additionals.count == HostMatch.candidatesMax / 200)
    }

    @Test mutating func aSliceOfNamesMakesAHeadlessServiceAnAlias() throws {
        try self.probe.add(slice: "idle", of: "idle", "addressType: FQDN, endpoints: [{addresses: [db.example.org]}]")
        #expect(try self.probe.ask("idle~", .cname) == "db.example.org.")
    }

    /// As after a restart of the server: a pod that is told that a name does not exist believes it for a while.
    @Test func noNameIsDeniedBeforeTheObjectsAreKnown() throws {
        var probe = ServiceProbe(isListed: false)
        probe.service.answers.zone.replaceServices([try ServiceProbe.entry("db", "clusterIP: None")])
        #expect(
            try [probe.ask("web~"), probe.ask("db~"), probe.ask("example.org")] == ["SERVFAIL", "SERVFAIL", "pending"]
        )
    }
}
