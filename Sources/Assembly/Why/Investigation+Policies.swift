internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI

extension Investigation {
    /// Returns the cause if NetworkPolicies keep Martlet's ingress from the pods behind a port of a Service.
    func policy(against ingress: NetworkingV1.Ingress, service: CoreV1.Service, port entry: CoreV1.ServicePort) async
        -> Cause?
    {
        guard let policies = await self.evidence.list("networkpolicies", in: service.namespace), !policies.isEmpty,
            await self.isServedByMartlet(ingress) == true,
            let pod = await self.backends(of: service)?.first(where: { !$0.spec.hostNetwork }),
            let port = pod.portNumber(entry.targetPort)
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
        let strict = verdict.blockers(among: policies, .ingress).map { NetworkingV1.NetworkPolicy(viewing: $0.json) }
        guard strict.flatMap(\.spec.ingress).flatMap(\.from).allSatisfy({ $0.ipBlock == nil }) else { return nil }
        return verdict.cause(among: policies, .ingress, from: "the built-in ingress", to: pod.title)
    }

    /// Returns a pod as NetworkPolicies see it.
    func peer(_ pod: CoreV1.Pod) async -> PolicyVerdict.Peer {
        guard let namespace = pod.namespace, !pod.spec.hostNetwork else { return .init(addresses: pod.addresses) }
        return .init(
            namespace: namespace,
            labels: pod.metadata.labels,
            namespaceLabels: await self.labels(of: namespace),
            addresses: pod.addresses
        )
    }

    func labels(of namespace: String) async -> [String: String] {
        let object = await self.evidence.object(CoreV1.Namespace.self, namespace)
        return object?.metadata.labels ?? ["kubernetes.io/metadata.name": namespace]
    }
}

extension CoreV1.Pod {
    var addresses: [IPAddress] { self.status.podIPs.compactMap { IPAddress($0.ip) } }

    /// Returns the names that the pod gives to a port.
    func names(ofPort port: Int64) -> [String] { self.containerPorts.filter { $0.containerPort == port }.map(\.name) }
}
