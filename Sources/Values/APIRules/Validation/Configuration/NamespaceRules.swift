internal import KubernetesAPI
internal import Wire

/// Validation of a namespace's finalizers and phase.
enum NamespaceRules {
    private static let finalizers: FieldPath = "spec.finalizers"

    static func register(_ table: inout ValidationRules.Registration) {
        table.onCreate(CoreV1.Namespace.self) { namespace in
            namespace.spec.finalizers.flatMap { Self.errors(ofFinalizer: $0.rawValue, Self.finalizers) }
        }
        table.onPart(CoreV1.Namespace.self) { namespace, _, subresource in
            guard subresource == "finalize" else { return [] }
            return namespace.spec.finalizers.enumerated().flatMap {
                Self.errors(ofFinalizer: $1.rawValue, Self.finalizers.index($0))
            }
        }
        table.onStatus(CoreV1.Namespace.self) { namespace, _ in
            let (phase, state) =
                namespace.metadata.deletionTimestamp == nil
                ? (CoreV1.NamespacePhase.active, "empty") : (.terminating, "not empty")
            guard namespace.status.phase != phase else { return [] }
            let detail = "may only be '\(phase)' if `deletionTimestamp` is \(state)"
            return [.invalid("status.Phase", namespace.status.phase, detail)]
        }
    }

    private static func errors(ofFinalizer name: String, _ path: FieldPath) -> [FieldError] {
        Check.name(name, at: path, rule: NameRules.qualifiedName)
            + ObjectMetaRules.prefixErrors(ofFinalizer: name, path)
    }
}
