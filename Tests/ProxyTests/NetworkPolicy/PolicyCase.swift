import Documents
import KubernetesAPI
import Wire

/// One end of a connection in the matrix: a pod of three in a namespace of three, or a machine outside.
struct PolicyParty: Hashable, Sendable {
    static let pods = ["x", "y", "z"].enumerated().flatMap { row, namespace in
        ["a", "b", "c"].enumerated().map { column, name in
            let half = (row + column) % 2
            return PolicyParty(ns: namespace, name: name, address: "10.244.\(half).\(16 * (row + 1) + column + 1)")
        }
    }
    static let all = Self.pods + [PolicyParty(ns: "", name: "out", address: "192.0.2.2")]

    let ns: String
    let name: String
    /// x has .17 to .19, y .33 to .35 and z .49 to .51, by turns in 10.244.0.0/24 and 10.244.1.0/24.
    let address: String

    var id: String { self.ns + self.name }
    var isPod: Bool { !self.ns.isEmpty }
    var half: Int { self.address.hasPrefix("10.244.1.") ? 1 : 0 }
    /// The TCP port named `web`.
    var web: String { self.name == "c" ? "tcp81" : "tcp80" }
}

/// Policies, and who may talk to whom under them.
struct PolicyCase: Sendable {
    typealias Rule = @Sendable (_ from: PolicyParty, _ to: PolicyParty, _ port: String) -> Bool

    let name: String
    /// Specs of namespace x, or of another after `y ` or `z `.
    let specs: [String]
    let allows: Rule

    init(_ name: String, _ specs: String..., allows: @escaping Rule) {
        self.name = name
        self.specs = specs
        self.allows = allows
    }

    static func object<Object: TypedMessage>(_ yaml: String) throws -> Object {
        try Object(json: YAMLReader.value(Array(yaml.utf8)).encoded)
    }

    /// A spec that isolates the pods `name`, or all, for ingress.
    static func ingress(_ name: String? = nil, _ rules: String) -> String {
        "{podSelector: \(Self.selector(name)), policyTypes: [Ingress], ingress: [\(rules)]}"
    }

    static func egress(_ name: String? = nil, _ rules: String) -> String {
        "{podSelector: \(Self.selector(name)), policyTypes: [Egress], egress: [\(rules)]}"
    }

    private static func selector(_ name: String?) -> String { name.map { "{matchLabels: {pod: \($0)}}" } ?? "{}" }
    private static func pod(_ name: String) -> String { "podSelector: \(Self.selector(name))" }
    private static func ns(_ name: String) -> String { "namespaceSelector: {matchLabels: {ns: '\(name)'}}" }

    private static func match(_ kind: String, _ expression: String) -> String {
        "\(kind)Selector: {matchExpressions: [{\(expression)}]}"
    }

    static let all = Self.isolation + Self.selectors + Self.ports + Self.blocks + Self.admin + Self.sums

    private static let isolation: [PolicyCase] = [
        .init("no policy") { _, _, _ in true },
        .init("deny ingress", ingress(nil, "")) { _, to, _ in to.ns != "x" },
        .init("deny egress", egress(nil, "")) { from, _, _ in from.ns != "x" },
        .init("deny both", "{podSelector: {}, policyTypes: [Ingress, Egress]}") { from, to, _ in
            from.ns != "x" && to.ns != "x"
        },
        .init("deny one pod", ingress("a", "")) { _, to, _ in to.id != "xa" },
        .init("select no pod", ingress("nobody", ""), egress("nobody", "")) { _, _, _ in true },
        .init("an empty rule allows all", ingress(nil, ""), ingress(nil, "{}"), egress(nil, "{}")) { _, _, _ in true },
        .init("empty lists allow all", ingress(nil, "{from: [], ports: []}")) { _, _, _ in true },
        .init(
            "rules of a type not named",
            "{podSelector: {}, policyTypes: [Egress], ingress: [{from: [{\(pod("a"))}]}]}"
        ) { from, _, _ in from.ns != "x" },
    ]

    private static let selectors: [PolicyCase] = [
        .init("own namespace", ingress(nil, "{from: [{podSelector: {}}]}")) { from, to, _ in
            to.ns != "x" || from.ns == "x"
        },
        .init("one neighbour", ingress("a", "{from: [{\(pod("b"))}]}")) { from, to, _ in
            to.id != "xa" || from.id == "xb"
        },
        .init("one namespace", ingress("a", "{from: [{\(ns("y"))}]}")) { from, to, _ in to.id != "xa" || from.ns == "y"
        },
        .init("all namespaces", ingress(nil, "{from: [{namespaceSelector: {}}]}")) { from, to, _ in
            to.ns != "x" || from.isPod
        },
        .init("namespace and pod", ingress("a", "{from: [{\(ns("y")), \(pod("b"))}]}")) { from, to, _ in
            to.id != "xa" || from.id == "yb"
        },
        .init("namespace or pod", ingress("a", "{from: [{\(ns("y"))}, {\(pod("b"))}]}")) { from, to, _ in
            to.id != "xa" || from.ns == "y" || from.id == "xb"
        },
        .init("NotIn", ingress(nil, "{from: [{\(match("namespace", "key: ns, operator: NotIn, values: [x]"))}]}")) {
            from,
            to,
            _ in to.ns != "x" || (from.isPod && from.ns != "x")
        },
        .init("In", egress("a", "{to: [{\(ns("z")), \(match("pod", "key: pod, operator: In, values: [b, c]"))}]}")) {
            from,
            to,
            _ in from.id != "xa" || ["zb", "zc"].contains(to.id)
        },
        .init("Exists", egress(nil, "{to: [{\(match("namespace", "key: live, operator: Exists"))}]}")) { from, to, _ in
            from.ns != "x" || ["x", "y"].contains(to.ns)
        },
        .init("DoesNotExist", ingress(nil, "{from: [{\(match("namespace", "key: live, operator: DoesNotExist"))}]}")) {
            from,
            to,
            _ in to.ns != "x" || from.ns == "z"
        },
        .init("a peer that is nobody", ingress(nil, "{from: [{\(pod("nobody"))}]}")) { _, to, _ in to.ns != "x" },
    ]

    private static let ports: [PolicyCase] = [
        .init("TCP by default", ingress(nil, "{ports: [{port: 81}]}")) { _, to, port in to.ns != "x" || port == "tcp81"
        },
        .init("UDP", egress(nil, "{ports: [{port: 80, protocol: UDP}]}")) { from, _, port in
            from.ns != "x" || port == "udp80"
        },
        .init("SCTP", ingress(nil, "{ports: [{port: 80, protocol: SCTP}]}")) { _, to, port in
            to.ns != "x" || port == "sctp80"
        },
        .init("a whole protocol", ingress(nil, "{ports: [{protocol: UDP}]}")) { _, to, port in
            to.ns != "x" || port.hasPrefix("udp")
        },
        .init("endPort", egress(nil, "{ports: [{port: 70, endPort: 80}, {port: 81, endPort: 65535, protocol: UDP}]}")) {
            from,
            _,
            port in from.ns != "x" || ["tcp80", "udp81"].contains(port)
        },
        .init(
            "overlapping ports",
            ingress(nil, "{ports: [{port: 1, endPort: 80}, {port: 79, endPort: 90}, {port: 80}]}")
        ) { _, to, port in to.ns != "x" || port.hasPrefix("tcp") },
        .init(
            "thousands of ports",
            ingress(nil, "{ports: [\((0..<3000).map { "{port: \(2 * $0 + 1)}" }.joined(separator: ", "))]}")
        ) { _, to, port in to.ns != "x" || port == "tcp81" },
        .init("a named port", ingress(nil, "{ports: [{port: web}]}")) { _, to, port in to.ns != "x" || port == to.web },
        .init("a name of another protocol", ingress(nil, "{ports: [{port: web, protocol: UDP}, {port: none}]}")) {
            _,
            to,
            _ in to.ns != "x"
        },
        .init("anybody's named port", egress("a", "{ports: [{port: web}]}")) { from, to, port in
            from.id != "xa" || (to.isPod && port == to.web)
        },
        .init(
            "a peer's named port",
            egress(nil, "{to: [{\(ns("y"))}], ports: [{port: web}, {port: 81, protocol: UDP}]}")
        ) {
            from,
            to,
            port in from.ns != "x" || (to.ns == "y" && [to.web, "udp81"].contains(port))
        },
    ]

    private static let blocks: [PolicyCase] = [
        .init("from outside", ingress(nil, "{from: [{ipBlock: {cidr: 192.0.2.7/24}}]}")) { from, to, _ in
            to.ns != "x" || !from.isPod
        },
        .init("all but the cluster", egress(nil, "{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}]}")) {
            from,
            to,
            _ in from.ns != "x" || !to.isPod
        },
        .init(
            "overlapping exceptions",
            egress(
                "a",
                "{to: [{ipBlock: {cidr: 10.244.0.0/16, except: [10.244.1.0/24, 10.244.1.32/28, 10.244.0.34/32]}}]}"
            )
        ) { from, to, _ in from.id != "xa" || (to.isPod && to.half == 0 && to.id != "yb") },
        .init(
            "another policy allows the exception",
            egress("a", "{to: [{ipBlock: {cidr: 10.244.0.0/16, except: [10.244.1.0/24]}}]}"),
            egress("a", "{to: [{ipBlock: {cidr: 10.244.1.33/32}}]}")
        ) { from, to, _ in from.id != "xa" || (to.isPod && to.half == 0) || to.id == "ya" },
        .init(
            "overlapping blocks with other ports",
            ingress(nil, "{from: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 80}]}"),
            ingress(nil, "{from: [{ipBlock: {cidr: 10.244.1.0/24}}], ports: [{port: 81}]}, {ports: [{protocol: SCTP}]}")
        ) { from, to, port in
            to.ns != "x" || port == "sctp80" || (from.isPod && port == "tcp80") || (from.half == 1 && port == "tcp81")
        },
        .init("a named port in a block", egress(nil, "{to: [{ipBlock: {cidr: 10.244.1.0/24}}], ports: [{port: web}]}"))
        {
            from,
            to,
            port in from.ns != "x" || (to.half == 1 && port == to.web)
        },
        .init("a block of the other family", ingress(nil, "{from: [{ipBlock: {cidr: '::/0'}}]}")) { _, to, _ in
            to.ns != "x"
        },
    ]

    private static let sums: [PolicyCase] = [
        .init(
            "each rule has its own ports",
            ingress("a", "{from: [{\(ns("y"))}], ports: [{port: 80}]}, {from: [{\(ns("z"))}], ports: [{port: 81}]}")
        ) { from, to, port in
            to.id != "xa" || (from.ns == "y" && port == "tcp80") || (from.ns == "z" && port == "tcp81")
        },
        .init(
            "policies add up",
            ingress(nil, "{from: [{\(ns("y"))}], ports: [{port: 80}]}"),
            ingress("a", "{from: [{namespaceSelector: {}, \(pod("b"))}], ports: [{port: 81}]}")
        ) { from, to, port in
            to.ns != "x" || (from.ns == "y" && port == "tcp80")
                || (to.name == "a" && from.name == "b" && port == "tcp81")
        },
        .init("egress does not open ingress", egress("a", "{}"), "y " + ingress(nil, "")) { _, to, _ in to.ns != "y" },
        .init("ingress does not open egress", egress("a", ""), "y " + ingress(nil, "{}")) { from, _, _ in
            from.id != "xa"
        },
        .init(
            "both ends must agree",
            egress("a", "{to: [{\(ns("y"))}], ports: [{port: 80, endPort: 81}]}"),
            "y " + ingress("a", "{from: [{\(ns("x"))}], ports: [{port: 81}, {protocol: UDP}]}")
        ) { from, to, port in
            (from.id != "xa" || (to.ns == "y" && port.hasPrefix("tcp")))
                && (to.id != "ya" || (from.ns == "x" && (port == "tcp81" || port.hasPrefix("udp"))))
        },
        .init(
            "replies pass a denial",
            ingress(nil, ""),
            egress(nil, "{to: [{\(ns("z"))}]}"),
            "z " + egress(nil, "")
        ) { from, to, _ in to.ns != "x" && from.ns != "z" && (from.ns != "x" || to.ns == "z") },
        .init("all policies deleted") { _, _, _ in true },
    ]
}
