internal import Core
internal import Documents
internal import KubernetesAPI

extension Investigation {
    /// Returns the cause if NetworkPolicies keep Martlet's ingress from the pods behind a port of a Service.
    func policy(against ingress: Manifest, service: Manifest, port entry: JSONValue) async -> Cause? {
        guard let policies = await self.evidence.list("networkpolicies", in: service.namespace), !policies.isEmpty,
            await self.isServedByMartlet(ingress) == true,
            let pod = await self.backends(of: service)?.first(where: { !$0.usesHostNetwork }),
            let port = pod.portNumber(entry["targetPort"])
        else { return nil }
        let source = PolicyVerdict.Peer(
            namespace: "kube-system",
            labels: ["k8s-app": "martlet-ingress", "app.kubernetes.io/name": "martlet-ingress"],
            namespaceLabels: await self.labels(of: "kube-system")
        )
        let verdict = PolicyVerdict(
            source: source,
            destination: await self.peer(pod),
            port: port,
            portNames: pod.names(ofPort: port)
        )
        // An ipBlock may admit the ingress, whose source address depends on the route between the nodes.
        let rules = verdict.obstacles(among: policies, .ingress).flatMap { $0.json.list("spec.ingress") }
        guard !rules.flatMap({ $0.list("from") }).contains(where: { $0.has("ipBlock") }) else { return nil }
        return verdict.cause(among: policies, .ingress, from: "the built-in ingress", to: pod.title)
    }

    /// Returns a pod as NetworkPolicies see it.
    func peer(_ pod: Manifest) async -> PolicyVerdict.Peer {
        guard let namespace = pod.namespace, !pod.usesHostNetwork else { return .init(addresses: pod.addresses) }
        return .init(
            namespace: namespace,
            labels: pod.json.labels(),
            namespaceLabels: await self.labels(of: namespace),
            addresses: pod.addresses
        )
    }

    func labels(of namespace: String) async -> [String: String] {
        await self.evidence.object("namespaces", namespace)?.json.labels() ?? ["kubernetes.io/metadata.name": namespace]
    }
}

extension Manifest {
    var usesHostNetwork: Bool { self.json[at: "spec.hostNetwork"] == true }
    var addresses: [IPAddress] { self.json.list("status.podIPs").compactMap { IPAddress($0.text("ip")) } }

    /// Returns the names that a pod gives to a port.
    func names(ofPort port: Int64) -> [String] {
        self.containerPorts.filter { $0["containerPort"]?.integer == port }.map { $0.text("name") }
    }
}
