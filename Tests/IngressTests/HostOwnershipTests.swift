import Documents
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Ingress

/// A host belongs to the namespace that claimed it first. Here that is `default`, although `other` has older objects.
struct HostOwnershipTests {
    private static let open = "allowedRoutes: {namespaces: {from: All}}"

    private var scene: Scene

    init() throws {
        self.scene = try Scene()
        self.scene.secret("tls", in: "other", try Scene.keyPair("other"))
        try self.scene.ingress("older", in: "other", Self.rules("older.test"))
        try self.scene.ingress("web", Self.rules("web.test", "*.wild.test"))
        self.scene.pass()
    }

    private static func rules(_ hosts: String..., path: String = "/", type: String = "Prefix") -> String {
        "rules: [\(hosts.map { Scene.rule($0, Scene.path(path, type, to: "a")) }.joined(separator: ", "))]"
    }

    private mutating func route(_ name: String, in namespace: String, to gateway: String, host: String) throws {
        let parent = "parentRefs: [{name: \(gateway), namespace: \(gateway)}]"
        let rules = "rules: [{backendRefs: [{name: a, port: 80}]}]"
        try self.scene.add(.httpRoute, name, in: namespace, "\(parent), hostnames: ['\(host)'], \(rules)")
    }

    /// Adds a Gateway that has the name of its namespace, and is open to all routes.
    private mutating func gateway(in namespace: String, host: String = "") throws {
        let listener = "{name: http, port: 80, protocol: HTTP, hostname: '\(host)', \(Self.open)}"
        try self.scene.add(.gateway, namespace, in: namespace, "gatewayClassName: martlet, listeners: [\(listener)]")
    }

    @Test(arguments: [
        (Self.rules("web.test"), "spec.rules[0].host"),
        (Self.rules("web.test", path: "/login", type: "Exact"), "spec.rules[0].host"),
        (Self.rules("*.wild.test", path: "/login"), "spec.rules[0].host"),
        (Self.rules("shop.wild.test"), "spec.rules[0].host"),
        ("tls: [{hosts: [web.test], secretName: tls}]", "spec.tls[0].hosts"),
        ("tls: [{hosts: [shop.wild.test], secretName: tls}]", "spec.tls[0].hosts"),
        ("rules: [{host: web.test}], defaultBackend: {service: {name: a, port: {number: 80}}}", "spec.rules[0].host"),
    ])
    mutating func editingAnOlderIngressTakesNoHost(spec: String, field: String) throws {
        try self.scene.ingress("older", in: "other", spec)
        for outcome in [self.scene.pass(), self.scene.pass()] {
            #expect(outcome.problems == ["older": ["HostConflict \(field)"], "web": []])
            #expect(outcome.served.filter { $0 != " other" } == ["*.wild.test default", "web.test default"])
            #expect(outcome.table.keyPairs.isEmpty)
        }
    }

    @Test mutating func theLoserIsToldWhatToDo() throws {
        try self.scene.ingress("older", in: "other", Self.rules("web.test"))
        #expect(
            self.scene.pass().whole.problems[ObjectKey(namespace: "other", name: "older")]?.map(\.message) == [
                "spec.rules[0].host: \"web.test\" belongs to the namespace default, which claimed it first; use "
                    + "another host, or ask its owner to add other to the annotation martlet.io/share-hosts-with of "
                    + "the object that has the host"
            ]
        )
    }

    @Test mutating func anACMESolverOfTheOwnerIsServed() throws {
        try self.scene.ingress("solver", Self.rules("web.test", path: "/.well-known/acme-challenge/x", type: "Exact"))
        let outcome = self.scene.pass()
        #expect(outcome.problems["solver"] == [])
        #expect(outcome.table.ports.flatMap(\.rules).contains { $0.path == .exact("/.well-known/acme-challenge/x") })
    }

    @Test(arguments: [("third, other", true), ("*", true), ("third", false), ("other;", false)])
    mutating func onlyTheOwnerSharesAHostAndCanTakeThatBack(guests: String, isShared: Bool) throws {
        let own = Self.rules("web.test", "*.wild.test")
        try self.scene.ingress("older", in: "other", sharedWith: "*", Self.rules("web.test", "a.wild.test", path: "/x"))
        try self.scene.ingress("web", sharedWith: guests, own)
        let outcome = self.scene.pass()
        #expect(
            outcome.served.filter { $0.hasSuffix("other") }
                == (isShared ? ["a.wild.test other", "web.test other"] : [])
        )
        #expect(outcome.problems["web"]?.isEmpty == (guests != "other;"))
        try self.scene.ingress("web", own)
        #expect(self.scene.pass().served == ["*.wild.test default", "web.test default"])
    }

    @Test mutating func aHostIsFreeOnceItsOwnerNoLongerNamesIt() throws {
        try self.scene.ingress("older", in: "other", Self.rules("web.test"))
        try self.scene.ingress("web", Self.rules("new.test"))
        #expect(self.scene.pass().served == ["new.test default", "web.test other"])
    }

    @Test mutating func aLaterWildcardLeavesEarlierHostsToTheirOwners() throws {
        try self.scene.ingress("older", in: "other", Self.rules("*.test"))
        try self.gateway(in: "other", host: "*.test")
        let outcome = self.scene.pass()
        #expect(outcome.problems == ["older": [], "web": []])
        #expect(
            self.scene.claims.data["claims"] == "web.test default\n*.wild.test default\n*.test other\n**.test other\n"
        )
        #expect(HostClaim.all(in: self.scene.claims) == outcome.whole.memory.claims)
    }

    @Test(arguments: ["default", "other"], ["web.test", "shop.wild.test", "WEB.test"])
    mutating func aRouteTakesNoHostWhoseverGatewayItUses(gateway: String, host: String) throws {
        try self.gateway(in: gateway)
        try self.route("thief", in: "other", to: gateway, host: host)
        let outcome = self.scene.pass()
        #expect(outcome.served == ["*.wild.test default", "older.test other", "web.test default"])
        let isValid = host == host.lowercased()
        #expect(outcome.statuses["thief"]?.text.contains(isValid ? "HostConflict" : "UnsupportedValue") == true)
        #expect(outcome.whole.statuses.flatMap(\.warnings).count == (isValid ? 1 : 0))
    }

    @Test mutating func aListenerTakesNoHost() throws {
        try self.gateway(in: "other", host: "web.test")
        #expect(self.scene.pass().whole.statuses.flatMap(\.warnings).map(\.reason) == ["HostnameConflict"])
    }

    @Test mutating func theRoutesOfOneGatewayShareTheirHostsButNotWithAnIngress() throws {
        try self.gateway(in: "default", host: "*.apps.test")
        try self.route("first", in: "default", to: "default", host: "shop.apps.test")
        try self.route("second", in: "other", to: "default", host: "shop.apps.test")
        try self.scene.ingress("older", in: "other", Self.rules("shop.apps.test", path: "/x"))
        self.scene.claims.data["claims"]?.append("**.apps.test default\n")
        let outcome = self.scene.pass()
        #expect(outcome.served.filter { $0.hasPrefix("shop") } == ["shop.apps.test default", "shop.apps.test other"])
        #expect(outcome.problems["older"] == ["HostConflict spec.rules[0].host"])
    }
}
