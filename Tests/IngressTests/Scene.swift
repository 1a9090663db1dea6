import Core
import Documents
import Identity
import KubernetesAPI
import KubernetesClient
import Wire

@testable import Ingress

/// The objects of a cluster, each younger than those before, and their translation.
///
/// It has a node, our default IngressClass and GatewayClass, and the Services `a`, `b` and `c` in the namespaces
/// `default` and `other`.
struct Scene {
    struct Outcome {
        var table: RoutingTable
        /// By the names of our Ingresses, as `reason field`.
        var problems: [String: [String]]
        /// By the names of the objects whose status changes.
        var statuses: [String: JSONValue]
        var whole: ClusterTranslation

        /// The hosts that have rules, each with the namespace of the rule, without repeats and in order.
        var served: [String] {
            let rules = self.table.ports.flatMap { $0.rules + $0.passthrough }
            return Set(rules.map { "\($0.host.text) \($0.scopes?.first?.rawValue ?? "")" }).sorted()
        }
    }

    static let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)

    var world = World()
    /// The objects of the Gateway API, which `translate` decodes as an informer does.
    var documents: [Document] = []
    var settings = IngressSettings()
    /// The record of the claims to hosts.
    var claims = CoreV1.ConfigMap()
    private var age = 0

    init() throws {
        self.settings.reservedPorts = [6443...6443]
        try self.add(
            CoreV1.Node.self,
            """
            {metadata: {name: node}, status: {conditions: [{type: Ready, status: "True"}], addresses: [
                {type: InternalIP, address: 192.0.2.1}, {type: InternalIP, address: "2001:db8::1"}]}}
            """
        )
        try self.add(
            NetworkingV1.IngressClass.self,
            """
            {metadata: {name: martlet, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}},
                spec: {controller: martlet.io/ingress}}
            """
        )
        try self.add(.gatewayClass, "martlet", in: "", "controllerName: martlet.io/ingress")
        for namespace in ["default", "other"] {
            try self.add(CoreV1.Namespace.self, "metadata: {name: \(namespace), labels: {team: \(namespace)}}")
            for name in ["a", "b", "c"] {
                let metadata = "metadata: {name: \(name), namespace: \(namespace)}"
                try self.add(CoreV1.Service.self, "{\(metadata), spec: {ports: [{name: web, port: 80}]}}")
            }
        }
    }

    /// A path of an Ingress.
    static func path(_ path: String, _ type: String = "Prefix", to service: String) -> String {
        "{path: '\(path)', pathType: \(type), backend: {service: {name: \(service), port: {number: 80}}}}"
    }

    /// A rule of an Ingress.
    static func rule(_ host: String, _ paths: String...) -> String {
        "{host: '\(host)', http: {paths: [\(paths.joined(separator: ", "))]}}"
    }

    static func keyPair(_ name: String, for hosts: [String] = []) throws -> KeyPair {
        var profile = CertificateProfile(commonName: name, usages: [.server])
        profile.dnsNames = hosts
        let now = SystemWallClock().now()
        return try CertificateAuthority(commonName: "test", now: now)
            .issue(profile, now: now)
    }

    mutating func add<T: BuiltInObject>(_ type: T.Type, _ yaml: String) throws {
        self.world.insert(try T(json: YAMLReader.value(Array(yaml.utf8)).encoded))
    }

    mutating func secret(_ name: String, in namespace: String = "default", _ pair: KeyPair) {
        self.world.insert(
            CoreV1.Secret {
                $0.metadata.namespace = namespace
                $0.metadata.name = name
                $0.metadata.resourceVersion = "\(self.tick())"
                $0.data = ["tls.crt": Array(pair.certificatePEM.utf8), "tls.key": Array(pair.privateKeyPEM.utf8)]
            }
        )
    }

    /// - Parameter nginx: annotations of ingress-nginx.
    mutating func ingress(
        _ name: String,
        in namespace: String = "default",
        nginx: [String: String] = [:],
        sharedWith guests: String? = nil,
        _ spec: String
    ) throws {
        var ingress = try NetworkingV1.Ingress(json: self.object(name, in: namespace, spec: spec).encoded)
        for (key, value) in nginx { ingress.metadata.annotations["nginx.ingress.kubernetes.io/\(key)"] = value }
        ingress.metadata.annotations[IngressNames.sharingAnnotation] = guests
        // An Ingress that exists is edited, and keeps its age.
        if let old = self.world.get(NetworkingV1.Ingress.self, ObjectKey(ingress.metadata)) {
            ingress.metadata.creationTimestamp = old.metadata.creationTimestamp
        }
        ingress.metadata.resourceVersion = "\(self.tick())"
        self.world.insert(ingress)
    }

    mutating func add(_ kind: GatewayKind, _ name: String, in namespace: String = "default", _ spec: String) throws {
        self.documents.append(try Document(kind, json: self.object(name, in: namespace, spec: spec)))
    }

    mutating func gateway(_ name: String, _ listeners: String...) throws {
        try self.add(.gateway, name, "gatewayClassName: martlet, listeners: [\(listeners.joined(separator: ", "))]")
    }

    func translate(now: Instant = Self.start) -> Outcome {
        let world = self.worldWithDocuments
        let whole = ClusterTranslation(
            world: world,
            documents: GatewayDocuments(world),
            settings: self.settings,
            memory: .init(claims: HostClaim.all(in: self.claims)),
            now: now
        )
        let problems = whole.problems.map { key, problems in
            (key.name, problems.map { "\($0.reason) \($0.message.prefix { $0 != ":" })" })
        }
        return Outcome(
            table: whole.table,
            problems: Dictionary(uniqueKeysWithValues: problems),
            statuses: Dictionary(uniqueKeysWithValues: whole.statuses.map { ($0.document.key.name, $0.status) }),
            whole: whole
        )
    }

    /// Translates, and records the claims for the next translation, as the controller does.
    @discardableResult
    mutating func pass() -> Outcome {
        let outcome = self.translate()
        self.claims = HostClaim.configMap(for: outcome.whole.memory.claims, ports: [])
        return outcome
    }

    private mutating func tick() -> Int {
        self.age += 1
        return self.age
    }

    private mutating func object(_ name: String, in namespace: String, spec: String) throws -> JSONValue {
        let time = TimeText.encode(seconds: Self.start.secondsSinceEpoch + Int64(self.tick()))
        let metadata = "name: \(name), namespace: '\(namespace)', generation: 3, creationTimestamp: '\(time)'"
        return try YAMLReader.value(Array("{metadata: {\(metadata)}, spec: {\(spec)}}".utf8))
    }
}
