import Core
import Documents
import KubernetesClient
import Testing

@testable import Ingress

/// The conditions of the Gateway API's objects.
struct GatewayStatusTests {
    private static let http = "{name: http, port: 80, protocol: HTTP}"

    /// The conditions whose reason is not the usual one.
    static func problems(_ holder: JSONValue?) -> String {
        guard let conditions = holder?["conditions"]?.array else { return "no status" }
        return conditions.filter { $0["type"] != $0["reason"] && $0["reason"] != "NoConflicts" }.map { condition in
            ["type", "status", "reason"].compactMap { condition[$0]?.string }.joined(separator: " ")
        }.joined(separator: ", ")
    }

    @Test(arguments: [
        ("port: 81, protocol: HTTP", ""),
        ("port: 80, protocol: HTTP, hostname: own.test", ""),
        ("port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: granted, namespace: other}]}", ""),
        ("port: 443, protocol: TLS, tls: {mode: Passthrough}", ""),
        ("port: 81, protocol: SCTP", "Accepted False UnsupportedProtocol"),
        ("port: 81, protocol: TCP", ""),
        ("port: 63000, protocol: HTTP", "Accepted False PortUnavailable"),
        ("port: 6443, protocol: HTTP", "Accepted False PortUnavailable"),
        ("port: 81, protocol: TLS, tls: {mode: Terminate}", "Accepted False UnsupportedValue"),
        ("port: 443, protocol: HTTPS, tls: {frontendValidation: {}}", "Accepted False UnsupportedValue"),
        ("port: 80, protocol: HTTP", "Accepted False HostnameConflict, Conflicted True HostnameConflict"),
        ("port: 443, protocol: HTTP", "Accepted False ProtocolConflict, Conflicted True ProtocolConflict"),
        (
            "port: 81, protocol: HTTP, allowedRoutes: {kinds: [{kind: TLSRoute}]}",
            "ResolvedRefs False InvalidRouteKinds"
        ),
        (
            "port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: gone}]}",
            "ResolvedRefs False InvalidCertificateRef"
        ),
        (
            "port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: private, namespace: other}]}",
            "ResolvedRefs False RefNotPermitted"
        ),
    ])
    func aListenerSaysWhyItIsNotServed(listener: String, problems: String) throws {
        var scene = try Scene()
        for name in ["granted", "private"] { scene.secret(name, in: "other", try Scene.keyPair(name)) }
        try scene.add(
            .referenceGrant,
            "grant",
            in: "other",
            """
            from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: default}],
            to: [{group: '', kind: Secret, name: granted}]
            """
        )
        try scene.gateway("older", Self.http)
        let before = try scene.settle().table
        try scene.gateway("younger", "{name: own, \(listener)}")
        // A Gateway that has been accepted at the nodes' addresses stays there.
        try scene.store(["younger": ["conditions": [["type": "Accepted", "status": "True"]]]])
        let outcome = scene.translate()
        let expected = problems.isEmpty ? "" : "\(problems), Programmed False Invalid"
        #expect(Self.problems(outcome.statuses["younger"]?["listeners"]?.array?.first) == expected)
        #expect(Self.problems(outcome.statuses["younger"]).hasSuffix("Programmed False Invalid") == !problems.isEmpty)
        #expect(outcome.statuses["older"] == nil)
        #expect(problems.isEmpty || outcome.table == before)
    }

    @Test(arguments: [
        ("sectionName: all", "rules: [{backendRefs: [{name: a, port: 80}]}]", ""),
        ("sectionName: selected", "", ""),
        ("sectionName: none", "", "Accepted False NoMatchingParent"),
        ("sectionName: all, port: 1", "", "Accepted False NoMatchingParent"),
        ("sectionName: same", "", "Accepted False NotAllowedByListeners"),
        ("sectionName: unselected", "", "Accepted False NotAllowedByListeners"),
        ("sectionName: all", "hostnames: [web.test, '*.net']", "Accepted False NoMatchingListenerHostname"),
        (
            "port: 80", "rules: [{matches: [{path: {type: RegularExpression, value: '/(a'}}]}]",
            "Accepted False UnsupportedValue"
        ),
        (
            "port: 80", #"rules: [{matches: [{headers: [{name: a, value: "b\nc"}]}]}]"#,
            "Accepted False UnsupportedValue"
        ),
        ("port: 80", "rules: [{backendRefs: [{name: gone, port: 80}]}]", "ResolvedRefs False BackendNotFound"),
        ("port: 80", "rules: [{backendRefs: [{name: a, kind: Pod}]}]", "ResolvedRefs False InvalidKind"),
        (
            "port: 80", "rules: [{backendRefs: [{name: a, namespace: default, port: 80}]}]",
            "ResolvedRefs False RefNotPermitted"
        ),
    ])
    func aRouteSaysWhyItIsNotServed(parent: String, spec: String, problems: String) throws {
        var scene = try Scene()
        func listener(_ name: String, from: String) -> String {
            "{name: \(name), hostname: '*.\(name).test', port: 80, protocol: HTTP, "
                + "allowedRoutes: {namespaces: {from: \(from)}}}"
        }
        try scene.gateway(
            "web",
            listener("all", from: "All"),
            listener("same", from: "Same"),
            listener("selected", from: "Selector, selector: {matchLabels: {team: other}}"),
            listener("unselected", from: "Selector, selector: {matchLabels: {team: default}}")
        )
        try scene.add(
            .httpRoute,
            "route",
            in: "other",
            "parentRefs: [{name: web, namespace: default, \(parent)}], \(spec)"
        )
        let statuses = scene.translate().statuses
        #expect(Self.problems(statuses["route"]?["parents"]?.array?.first) == problems)
        let attached = statuses["web"]?["listeners"]?.array?.contains { $0["attachedRoutes"] == 1 }
        #expect(attached == !problems.hasPrefix("Accepted"))
    }

    @Test func gatewaysThatAreNotAcceptedOpenNoPort() throws {
        var scene = try Scene()
        try scene.add(.gatewayClass, "foreign", in: "", "controllerName: example.com/other")
        try scene.add(.gatewayClass, "tuned", in: "", "controllerName: martlet.io/ingress, parametersRef: {name: x}")
        for name in ["foreign", "tuned", "missing"] {
            try scene.add(.gateway, "of-\(name)", "gatewayClassName: \(name), listeners: [\(Self.http)]")
        }
        try scene.add(
            .gateway,
            "fixed",
            "gatewayClassName: martlet, addresses: [{value: 1.2.3.4}], listeners: [\(Self.http)]"
        )
        try scene.add(.httpRoute, "route", "parentRefs: [{name: of-foreign}, {name: of-missing}]")
        let outcome = scene.translate()
        #expect(outcome.table.ports.isEmpty)
        #expect(
            outcome.statuses.mapValues(Self.problems) == [
                "martlet": "", "tuned": "Accepted False InvalidParameters",
                "of-tuned": "Accepted False Invalid, Programmed False Invalid",
                "fixed": "Accepted False UnsupportedAddress, Programmed False Invalid",
            ]
        )
    }

    @Test func statusesAreWrittenOnceAndLeaveOthersEntries() throws {
        var scene = try Scene()
        try scene.gateway("web", Self.http)
        try scene.add(.httpRoute, "route", "parentRefs: [{name: web}]")
        let foreign: JSONValue = ["controllerName": "example.com/other", "parentRef": ["name": "theirs"]]
        try scene.store(["route": ["parents": [foreign]]])
        let first = scene.translate().statuses
        #expect(first["web"]?["addresses"]?.array?.map { $0["value"] } == ["192.0.2.1", "2001:db8::1"])
        #expect(first["web"]?["conditions"]?.array?.map { $0["observedGeneration"] } == [3, 3, 3])
        #expect(first["route"]?["parents"]?.array?.count == 2)
        try scene.store(first)
        #expect(scene.translate(now: Scene.start + .seconds(60)).statuses.isEmpty)
        scene.documents.removeAll { $0.kind == .gateway }
        #expect(scene.translate().statuses == ["route": ["parents": [foreign]]])
    }
}
