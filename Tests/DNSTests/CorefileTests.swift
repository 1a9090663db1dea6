import Core
import DNSMessages
import Testing

@testable import DNS

struct CorefileTests {
    private static let usual = """
        .:53 {
            errors
            health { lameduck 5s }
            ready
            kubernetes cluster.local in-addr.arpa ip6.arpa {
               pods insecure
               fallthrough in-addr.arpa ip6.arpa
               ttl 30
            }
            hosts {
               192.0.2.80 registry.test  # a comment {
               2001:db8::80 registry.test
               fallthrough
            }
            prometheus :9153
            forward lab.test 192.0.2.3
            forward . /etc/resolv.conf {
               max_concurrent 1000
               except secret.test
            }
            cache 30 {
               disable success cluster.local
            }
            loop
            reload
            loadbalance
        }
        corp.test:53 dns://other.test {
            forward . 192.0.2.1:5353 [2001:db8::1]:54 2001:DB8::2
        }
        """

    private func servers(for name: String, in corefile: Corefile) -> String {
        guard let index = corefile.routeIndex(for: WireName(known: name)) else { return "none" }
        let route = corefile.routes[index]
        let words = route.servers.map(\.description) + (route.usesResolverFile ? ["file"] : [])
        return words.joined(separator: " ")
            + (route.cache.map { " \($0.success.capacity)/\($0.denial.secondsMax)" } ?? "")
    }

    @Test func theUsualWordsAreUnderstood() throws {
        let reader = try CorefileReader(Self.usual)
        #expect(reader.problems == [])
        #expect(reader.corefile.kubernetes.timeToLiveSeconds == 30 && reader.corefile.metrics == .init(port: 9153))
        let stub = "192.0.2.1:5353 [2001:db8::1]:54 [2001:db8::2]:53"
        for (name, servers) in [
            ("example.org", "file 9984/30"), ("a.CORP.test", stub), ("other.test", stub),
            ("xcorp.test", "file 9984/30"),
            ("a.lab.test", "192.0.2.3:53 9984/30"), ("a.secret.test", "none"),
        ] {
            #expect(self.servers(for: name, in: reader.corefile) == servers, "\(name)")
        }
        var probe = ServiceProbe()
        probe.service.configure(reader.corefile)
        #expect(try [probe.ask("registry.test"), probe.ask("registry.test", .aaaa)] == ["192.0.2.80", "2001:db8::80"])
    }

    @Test func unknownWordsAreToldOfAndTheRestHolds() throws {
        let reader = try CorefileReader(
            """
            corp.test {
                autopath @kubernetes
                forward . 192.0.2.1 {
                    tls_servername x
                }
            }
            private.test {
                forward . tls://192.0.2.9
            }
            .:5353 {
                whoami
            }
            """
        )
        #expect(
            reader.problems == [
                "line 2: autopath @kubernetes is not supported", "line 4: tls_servername x is not supported",
                "line 8: tls://192.0.2.9 is ignored, since forward takes only /etc/resolv.conf and IP addresses "
                    + "without TLS",
                "line 10: .:5353 is ignored, since only zones at port 53 are served",
            ]
        )
        let names = ["a.corp.test", "a.private.test", "example.org"]
        #expect(names.map { self.servers(for: $0, in: reader.corefile) } == ["192.0.2.1:53", "", "file 9984/30"])
    }

    @Test(arguments: [
        "kubernetes cluster.local {\nfallthrough\n}", "kubernetes {\nfallthrough cluster.local\n}",
        "loadbalance weighted /etc/weights", "rewrite name a.test b.test answer value (.*) {1}",
        "cache\n}\n. {\nloadbalance",
    ])
    func whatIsFollowedOnlyInPartIsToldOf(lines: String) throws {
        #expect(try CorefileReader(". {\n\(lines)\n}").problems.count == 1)
    }

    @Test(arguments: [(". {\n cache\n", 1), (". {\n}\n}", 3), ("{", 1), ("a { b { c { d { } } } }", 1)])
    func bracesThatDoNotPairAreAnError(text: String, line: Int) {
        #expect(#expect(throws: CorefileDirective.Malformed.self) { try CorefileReader(text) }?.line == line)
    }
}
