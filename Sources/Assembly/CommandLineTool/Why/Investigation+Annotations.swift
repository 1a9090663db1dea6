internal import Documents
internal import Ingress

extension Investigation {
    /// Returns the treatment of an Ingress's annotations; none if another controller is known to have its class.
    func annotations(of object: Manifest) async -> [AnnotationVerdict] {
        guard object.resource.objectPrefix == "ingress.networking.k8s.io" else { return [] }
        let members = object.json.members("metadata.annotations").map { ($0.key, $0.value.plainText) }
        let annotations = Dictionary(members) { first, _ in first }
        let verdicts = AnnotationVerdict.all(for: annotations, namespace: object.namespace ?? "")
        guard !verdicts.isEmpty, await self.isServedByMartlet(object) != false else { return [] }
        return verdicts
    }

    /// Returns false if another controller has the class of an Ingress; nil if the classes cannot be read.
    func isServedByMartlet(_ ingress: Manifest) async -> Bool? {
        guard let classes = await self.evidence.list("ingressclasses") else { return nil }
        let annotated = ingress.json.labels("metadata.annotations")["kubernetes.io/ingress.class"]
        let name = annotated ?? ingress.json.text("spec.ingressClassName")
        let candidates = classes.first { $0.name == name }.map { [$0] } ?? classes
        return candidates.contains { $0.json.text("spec.controller") == IngressNames.controller }
    }

    /// Returns the cause if some annotations of an Ingress are not carried out.
    func refusedAnnotations(of ingress: Manifest) async -> Cause? {
        let refused = await self.annotations(of: ingress).filter { $0.outcome == .refused }
        guard !refused.isEmpty else { return nil }
        return Cause(
            ingress,
            "AnnotationRefused",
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
        return Cause.clean("  \(outcome)  \(self.key)" + (self.reason.isEmpty ? "" : ": \(self.reason)"))
    }
}
