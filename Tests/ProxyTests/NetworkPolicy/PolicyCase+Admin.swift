/// The cases of AdminNetworkPolicies (specs after `A `) and the BaselineAdminNetworkPolicy (after `B `).
extension PolicyCase {
    private static func namespaces(_ name: String?) -> String {
        "{namespaces: {\(name.map { "matchLabels: {ns: '\($0)'}" } ?? "")}}"
    }

    private static func pods(_ name: String) -> String {
        "{pods: {namespaceSelector: {}, podSelector: {matchLabels: {pod: \(name)}}}}"
    }

    private static func from(_ action: String, _ peer: String, _ ports: String = "") -> String {
        "{action: \(action), from: [\(peer)], ports: [\(ports)]}"
    }

    private static func to(_ action: String, _ peer: String, _ ports: String = "") -> String {
        "{action: \(action), to: [\(peer)], ports: [\(ports)]}"
    }

    /// A policy whose subject is the namespace x; without a priority the baseline.
    private static func policy(_ priority: Int?, _ rules: String...) -> String {
        let direction = rules.contains { $0.contains("from: ") } ? "ingress" : "egress"
        let head = priority.map { "A {priority: \($0), " } ?? "B {"
        return head + "subject: \(Self.namespaces("x")), \(direction): [\(rules.joined(separator: ", "))]}"
    }

    private static let tcp80 = "{portNumber: {port: 80}}"
    private static let anywhere = namespaces(nil)
    private static let y = namespaces("y")
    private static let z = namespaces("z")

    static let admin: [PolicyCase] = [
        .init("Deny beats a NetworkPolicy", policy(5, from("Deny", y)), ingress(nil, "{}")) { from, to, _ in
            to.ns != "x" || from.ns != "y"
        },
        .init("Allow beats a NetworkPolicy", policy(5, from("Allow", y, tcp80)), ingress(nil, "")) { from, to, port in
            to.ns != "x" || (from.ns == "y" && port == "tcp80")
        },
        .init("Allow does not open the other end", policy(5, to("Allow", anywhere)), "y " + ingress(nil, "")) {
            _,
            to,
            _ in
            to.ns != "y"
        },
        .init("the first rule wins", policy(5, to("Allow", pods("a"), tcp80), to("Deny", y), to("Allow", y))) {
            from,
            to,
            port in from.ns != "x" || to.ns != "y" || (to.name == "a" && port == "tcp80")
        },
        .init(
            "the lowest priority wins",
            policy(20, from("Deny", anywhere)),
            policy(3, from("Allow", z, "{portRange: {protocol: UDP, start: 70, end: 80}}"))
        ) { from, to, port in to.ns != "x" || !from.isPod || (from.ns == "z" && port == "udp80") },
        .init(
            "Pass leaves it to NetworkPolicies",
            policy(1, from("Pass", y, tcp80), from("Pass", z)),
            policy(2, from("Deny", anywhere)),
            ingress("a", "{from: [{namespaceSelector: {}, podSelector: {matchLabels: {pod: b}}}]}")
        ) { from, to, port in
            let passes = !from.isPod || from.ns == "z" || (from.ns == "y" && port == "tcp80")
            return to.ns != "x" || (passes && (to.name != "a" || from.name == "b"))
        },
        .init(
            "the baseline is for pods without a NetworkPolicy",
            policy(nil, from("Allow", pods("c")), from("Deny", anywhere)),
            ingress("a", "{ports: [{port: 81}]}")
        ) { from, to, port in to.ns != "x" || (to.name == "a" ? port == "tcp81" : !from.isPod || from.name == "c") },
        .init(
            "the baseline comes last",
            policy(1, to("Allow", y), to("Pass", z), to("Deny", z)),
            policy(nil, to("Deny", anywhere, "{portNumber: {protocol: SCTP, port: 80}}"))
        ) { from, to, port in from.ns != "x" || to.ns == "y" || !to.isPod || port != "sctp80" },
        .init(
            "a named port of the subject, and of the peer",
            policy(1, from("Deny", y, "{namedPort: web}")),
            policy(2, to("Deny", z, "{namedPort: web}"))
        ) { from, to, port in port != to.web || !["yx", "xz"].contains(from.ns + to.ns) },
        .init(
            "networks hold for pods too, in their turn",
            policy(
                1,
                to("Deny", "{networks: [10.244.1.0/24]}", tcp80),
                to("Allow", y),
                to("Allow", "{networks: [192.0.2.0/24, 10.244.0.48/28]}", "{portNumber: {port: 81}}"),
                to("Deny", "{networks: [0.0.0.0/0]}")
            )
        ) { from, to, port in
            let isListed = !to.isPod || (to.ns == "z" && to.half == 0)
            return from.ns != "x" || (to.ns == "y" ? to.half == 0 || port != "tcp80" : isListed && port == "tcp81")
        },
        .init("nodes", policy(1, to("Deny", "{nodes: {matchLabels: {edge: one}}}", tcp80))) { from, to, port in
            from.ns != "x" || to.isPod || port != "tcp80"
        },
        .init(
            "a subject of pods",
            "A {priority: 1, subject: \(pods("b")), egress: [\(to("Deny", z))]}"
        ) { from, to, _ in from.name != "b" || to.ns != "z" },
        .init(
            "unknown peers fail closed",
            policy(1, to("Allow", "{domainNames: [a.test]}"), to("Allow", y), to("Pass", "{domainNames: [b.test]}"))
        ) { from, to, _ in from.ns != "x" || to.ns == "y" },
    ]
}
