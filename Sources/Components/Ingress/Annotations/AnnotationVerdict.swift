/// The treatment that Martlet's ingress controller gives to an annotation of another controller.
package struct AnnotationVerdict: Hashable, Sendable {
    /// The kind of treatment.
    package enum Outcome: String, Sendable {
        case honoured
        /// It has no effect, and needs none.
        case harmless
        /// It is not carried out, and the Ingress gets a warning.
        case refused
    }

    /// The annotation's key.
    package var key: String
    /// The kind of treatment that it gets.
    package var outcome: Outcome
    /// The reason for the outcome; empty if it is honoured.
    package var reason = ""

    /// Judges an Ingress's annotations by their text alone, and not by the Secrets and Services that they name.
    package static func all(for annotations: [String: String], namespace: String) -> [AnnotationVerdict] {
        IngressAnnotations(annotations, namespace: namespace).verdicts
    }
}
