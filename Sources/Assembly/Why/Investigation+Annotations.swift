internal import ClientSession
internal import Documents
internal import Ingress
internal import KubernetesAPI

extension Investigation {
    /// Returns the treatment of an Ingress's annotations; none if another controller is known to have its class.
    func annotations(of ingress: NetworkingV1.Ingress) async -> [AnnotationVerdict] {
        let verdicts = AnnotationVerdict.all(for: ingress.metadata.annotations, namespace: ingress.metadata.namespace)
        guard !verdicts.isEmpty, await self.isServedByMartlet(ingress) != false else { return [] }
        return verdicts
    }

    /// Returns false if another controller has the class of an Ingress; nil if the classes cannot be read.
    func isServedByMartlet(_ ingress: NetworkingV1.Ingress) async -> Bool? {
        guard let classes = await self.evidence.list(NetworkingV1.IngressClass.self) else { return nil }
        let name = ingress.metadata.annotations["kubernetes.io/ingress.class"] ?? ingress.spec.ingressClassName
        let candidates = classes.first { $0.metadata.name == name }.map { [$0] } ?? classes
        return candidates.contains { $0.spec.controller == IngressNames.controller }
    }

    /// Returns the cause if some annotations of an Ingress are not carried out.
    func refusedAnnotations(of ingress: NetworkingV1.Ingress) async -> Cause? {
        let refused = await self.annotations(of: ingress).filter { $0.outcome == .refused }
        guard !refused.isEmpty else { return nil }
        return Cause(
            ingress,
            .annotationRefused,
            message: "some of its annotations are refused",
            details: refused.map { "\($0.key): \($0.reason)" },
            fix: ["edit", ingress.shortTitle]
        )
    }
}

extension AnnotationVerdict {
    var json: JSONValue {
        ["key": .string(self.key), "outcome": .string(self.outcome.rawValue), "reason": .string(self.reason)]
    }

    var line: String {
        let outcome = (self.outcome.rawValue + " ").prefix(8)
        return TerminalText.clean("  \(outcome)  \(self.key)" + (self.reason.isEmpty ? "" : ": \(self.reason)"))
    }
}
