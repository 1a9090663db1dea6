internal import Core
internal import Documents
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Transport
internal import Wire

/// An element of a scheduler configuration's `extenders`: a server that takes part in decisions over HTTP.
struct ExtenderSettings: Sendable {
    let urlPrefix: String
    let url: HTTPURL
    let tls: TLSClientConfiguration?
    let timeout: Duration
    /// The URL path suffixes to call; empty for a call that the extender does not support.
    let filterVerb, prioritizeVerb, preemptVerb, bindVerb: String
    let weight: Int
    /// True if it is sent the names of nodes and the UIDs of victims in place of the objects.
    let isNodeCacheCapable: Bool
    /// True if scheduling goes on without it when it fails.
    let isIgnorable: Bool
    /// The resources that the extender manages. It is called for pods that use one, or for all pods if this is empty.
    private var managedResources: Set<String> = []
    /// The managed resources that NodeResourcesFit leaves to it.
    private(set) var ignoredResources: [String] = []

    init(_ field: ConfigurationField, readFile: (_ path: String) throws -> String) throws(ConfigurationError) {
        try field.allow([
            "urlPrefix", "filterVerb", "prioritizeVerb", "preemptVerb", "bindVerb", "weight", "enableHTTPS",
            "tlsConfig", "httpTimeout", "nodeCacheCapable", "managedResources", "ignorable",
        ])
        // One without verbs only takes resources out of NodeResourcesFit's hands, and is never called.
        let isCalled = ["filter", "prioritize", "preempt", "bind"].contains { field[$0 + "Verb"].value != nil }
        self.urlPrefix =
            isCalled || field["urlPrefix"].value != nil ? try field["urlPrefix"].name() : "http://localhost"
        guard let url = try? HTTPURL(server: self.urlPrefix) else {
            throw field["urlPrefix"].invalid("must be an http or https URL")
        }
        self.url = url
        self.tls = url.isSecure ? try Self.tls(field, readFile: readFile) : nil
        self.timeout = try field["httpTimeout"].duration().flatMap { $0 > .zero ? $0 : nil } ?? .seconds(5)
        self.filterVerb = try field["filterVerb"].string() ?? ""
        self.prioritizeVerb = try field["prioritizeVerb"].string() ?? ""
        self.preemptVerb = try field["preemptVerb"].string() ?? ""
        self.bindVerb = try field["bindVerb"].string() ?? ""
        self.weight = try field["weight"].integer(in: 0...Int(Int32.max)) ?? 0
        guard self.prioritizeVerb.isEmpty || self.weight > 0 else {
            throw field["weight"].invalid("must have a positive weight applied to it")
        }
        self.isNodeCacheCapable = try field["nodeCacheCapable"].bool() ?? false
        self.isIgnorable = try field["ignorable"].bool() ?? false
        for resource in try field["managedResources"].elements() {
            try resource.allow(["name", "ignoredByScheduler"])
            let name = try resource["name"].name()
            self.managedResources.insert(name)
            if try resource["ignoredByScheduler"].bool() == true { self.ignoredResources.append(name) }
        }
    }

    var judgesNodes: Bool { !self.filterVerb.isEmpty || !self.prioritizeVerb.isEmpty }

    func isInterested(in pod: ScheduledPod) -> Bool {
        self.managedResources.isEmpty
            || (pod.pod.spec.containers + pod.pod.spec.initContainers).contains { container in
                [container.resources.requests, container.resources.limits]
                    .contains { !self.managedResources.isDisjoint(with: $0.keys) }
            }
    }

    private static func tls(
        _ extender: ConfigurationField,
        readFile: (_ path: String) throws -> String
    ) throws(ConfigurationError) -> TLSClientConfiguration {
        let field = extender["tlsConfig"]
        try field.allow(["insecure", "serverName", "certFile", "keyFile", "caFile", "certData", "keyData", "caData"])
        func pem(_ name: String) throws(ConfigurationError) -> String? {
            let data = field[name + "Data"]
            let file = field[name + "File"]
            var text = try data.read("must be base64") { $0.string.flatMap { Base64.decode($0).bytes } }
                .map { String(decoding: $0, as: UTF8.self) }
            if text == nil, let path = try file.string()?.nonEmpty {
                do { text = try readFile(path) } catch { throw file.invalid("\(error)") }
            }
            guard let text, PEMBlock.all(in: text).isEmpty else { return text }
            // The error omits the value, which may be a private key.
            throw (data.value == nil ? file : data).error("holds no PEM block")
        }
        let authorities = try pem("ca")
        // As with kube-scheduler, `enableHTTPS` without a CA verifies nothing.
        let isInsecure = try field["insecure"].bool() == true
        let enablesHTTPS = try extender["enableHTTPS"].bool() == true
        let fallback: TLSClientConfiguration.Trust = isInsecure || enablesHTTPS ? .anyone : .system
        return TLSClientConfiguration(
            trust: authorities.map { .authorities(pem: $0) } ?? fallback,
            certificateChainPEM: try pem("cert"),
            privateKeyPEM: try pem("key"),
            serverName: try field["serverName"].string()?.nonEmpty
        )
    }
}
