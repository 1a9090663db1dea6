internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The cluster's IngressClasses, which decide whether an Ingress is ours.
struct IngressClasses {
    /// The classes that charts often name, each with the controller that usually has it.
    private static let usual = ["nginx": "k8s.io/ingress-nginx", "traefik": "traefik.io/ingress-controller"]

    private let own: [String]
    private let isDefault: Bool
    /// The usual classes that nobody has installed, and that we serve meanwhile.
    private let substituted: [String]

    init(_ world: World) {
        let all = world.list(NetworkingV1.IngressClass.self)
        let own = all.filter { $0.spec.controller == IngressNames.controller }
        self.own = own.map(\.metadata.name)
        self.isDefault = own.contains { $0.metadata.annotations[IngressNames.defaultClassMark] == "true" }
        // These controllers also take the annotation with their usual name when their class is called otherwise.
        self.substituted = Self.usual.compactMap { name, controller in
            all.contains { $0.metadata.name == name || $0.spec.controller == controller } ? nil : name
        }
    }

    /// True if the Ingress is ours to serve.
    func serves(_ ingress: NetworkingV1.Ingress) -> Bool {
        guard let name = Self.name(in: ingress) else { return self.isDefault }
        return self.own.contains(name) || self.substituted.contains(name)
    }

    /// Returns the notice for an Ingress that we serve in the place of its class's controller.
    func substitution(for ingress: NetworkingV1.Ingress) -> FieldProblem? {
        guard let name = Self.name(in: ingress), self.substituted.contains(name) else { return nil }
        let text = "there is no IngressClass \"\(name)\", so Martlet serves this Ingress until one is installed"
        return FieldProblem(FieldProblem.classSubstituted, at: "spec.ingressClassName", text)
    }

    /// True if the Ingress was written for ingress-nginx, as the name of its class tells.
    static func isForNginx(_ ingress: NetworkingV1.Ingress) -> Bool {
        Self.name(in: ingress)?.contains("nginx") == true
    }

    private static func name(in ingress: NetworkingV1.Ingress) -> String? {
        ingress.metadata.annotations["kubernetes.io/ingress.class"] ?? ingress.spec.ingressClassName
    }
}
