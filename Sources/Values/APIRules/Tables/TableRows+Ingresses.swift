internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addIngresses(_ rows: inout Registration) {
        rows.add(
            NetworkingV1.Ingress.self,
            columns: [.objectName(), "Class", "Hosts", "Address", "Ports", "Age"]
        ) { ingress, name, age in
            let balancers = ingress.status.loadBalancer.ingress.map { (ip: $0.ip, hostname: $0.hostname) }
            return [
                name, .string(CellText.orNone(ingress.spec.ingressClassName)),
                .string(Self.hosts(ingress.spec.rules)),
                .string(Self.addresses(balancers).joined(separator: ",")),
                .string(ingress.spec.tls.isEmpty ? "80" : "80, 443"), age,
            ]
        }
        rows.add(
            NetworkingV1.IngressClass.self,
            columns: [.objectName(), "Controller", "Parameters", "Age"]
        ) { ingressClass, name, age in
            let parameters = ingressClass.spec.parameters.map { parameters in
                let kind = parameters.apiGroup.map { "\(parameters.kind).\($0)" } ?? parameters.kind
                return "\(kind)/\(parameters.name)"
            }
            let isDefault = ingressClass.metadata.annotations["ingressclass.kubernetes.io/is-default-class"] == "true"
            let title = isDefault ? .string("\(ingressClass.metadata.name) (default)") : name
            return [title, .string(ingressClass.spec.controller), .string(CellText.orNone(parameters)), age]
        }
        rows.add(
            NetworkingV1.NetworkPolicy.self,
            columns: [.objectName(), "Pod-Selector", "Age"]
        ) { policy, name, age in
            [name, .string(CellText.selector(policy.spec.podSelector)), age]
        }
    }

    private static func hosts(_ rules: [NetworkingV1.IngressRule]) -> String {
        let hosts = rules.map(\.host).filter { !$0.isEmpty }
        return CellText.few(hosts).orDefault("*")
    }
}
