import DNSMessages
import Testing

@testable import DNS

/// The directives that answer for many names at once.
struct WildcardTests {
    private static func probe(_ lines: String, zone: String = ".") throws -> ServiceProbe {
        let reader = try CorefileReader("\(zone) {\n\(lines)\nforward . 192.0.2.53\n}")
        #expect(reader.problems.isEmpty)
        var probe = ServiceProbe()
        probe.service.configure(reader.corefile)
        return probe
    }

    @Test(arguments: [
        (#"name regex (.*)\.lab\.test\.$ {1}.default.svc.cluster.local answer auto"#, "git.default.svc.cluster.local"),
        ("stop {\nname regex (?P<app>[a-z]+)[.]lab {app}.test\nanswer name (.*) {1}\n}", "git.test"),
        ("name suffix .lab.test .home.test", "git.home.test"), ("name prefix git. hg.", "hg.lab.test"),
        ("name substring lab home", "git.home.test"), ("name Git.lab.test. one.test", "one.test"),
    ])
    func aNameIsRewrittenOnce(rule: String, target: String) throws {
        var probe = try Self.probe("rewrite " + rule)
        let query = try ServiceProbe.query("git.lab.test").bytes()
        let following = NameService.Outcome.pending(.follow(WireName(known: target), aliasSeconds: nil))
        #expect(probe.outcome(query) == following)
        probe.exchange.isRewritten = true
        #expect(probe.outcome(query) != following)
        var elsewhere = try Self.probe("rewrite " + rule, zone: "other.test")
        #expect(elsewhere.outcome(query) != following)
    }

    @Test func templatesGiveAddressesAndCodes() throws {
        var probe = try Self.probe(
            #"""
            template IN A ip.test {
                match ^host-(?P<last>[0-9]+)[.]ip[.]test[.]$
                answer "{{ .Name }} 60 IN A 10.0.0.{{ .Group.last }}"
            }
            template IN A home.test {
                match ^git[.]
                answer "{{.Name}} 60 A 192.0.2.80" "{{ .Name }} 60 IN A 192.0.2.81"
                fallthrough
            }
            template ANY AAAA {
                rcode NOERROR
            }
            """#
        )
        for (name, answer) in [
            ("host-7.ip.test", "10.0.0.7"), ("host-700.ip.test", "SERVFAIL"), ("other.ip.test", "SERVFAIL"),
            ("git.home.test", "192.0.2.80, 192.0.2.81"), ("web.home.test", "pending"),
        ] {
            #expect(try probe.ask(name) == answer, "\(name)")
        }
        #expect(try probe.ask("git.home.test", .aaaa) == "NODATA")
    }

    @Test func aTemplateStaysInItsServerBlock() throws {
        func block(_ zone: String, _ address: String) -> String {
            "\(zone) {\ntemplate IN A . {\nanswer \"{{ .Name }} 60 IN A \(address)\"\n}\n}\n"
        }
        var probe = ServiceProbe()
        probe.service.configure(try CorefileReader(block("test", "10.0.0.1") + block("lab.test", "10.0.0.2")).corefile)
        #expect(
            try ["a.test", "a.lab.test", "a.example"].map { try probe.ask($0) } == ["10.0.0.1", "10.0.0.2", "pending"]
        )
    }

    @Test func aTemplateThatIsNotUnderstoodIsLeftOutWhole() throws {
        let reader = try CorefileReader(". {\ntemplate IN A {\nanswer \"{{ .Name }} 60 IN A {{ .Remote }}\"\n}\n}")
        #expect(reader.corefile.blocks.allSatisfy(\.templates.isEmpty) && reader.problems.count == 1)
    }
}
