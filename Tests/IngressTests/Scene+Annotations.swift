import KubernetesAPI
import KubernetesClient
import Wire

extension Scene {
    /// Adds an Ingress with one path, for a URL such as `web.test/app`.
    /// - Parameter spec: further members of the spec, each followed by a comma.
    mutating func serve(_ url: String, by service: String = "a", _ nginx: [String: String] = [:], spec: String = "")
        throws
    {
        let host = String(url.prefix { $0 != "/" })
        let path = Self.path(
            url == host ? "/" : String(url.dropFirst(host.count)),
            "ImplementationSpecific",
            to: service
        )
        let name = "\(host.filter { $0 != "*" })-\(self.ingressCount)"
        try self.ingress(name, nginx: nginx, "\(spec) rules: [\(Self.rule(host, path))]")
    }

    private var ingressCount: Int { self.world.list(NetworkingV1.Ingress.self).count }

    mutating func secret(_ name: String, data: [String: String]) {
        self.world.insert(
            CoreV1.Secret {
                $0.metadata.namespace = "default"
                $0.metadata.name = name
                $0.data = data.mapValues { Array($0.utf8) }
            }
        )
    }
}
