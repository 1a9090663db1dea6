internal import KubernetesAPI
internal import Wire

/// Validation of RuntimeClasses.
enum RuntimeClassRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(NodeV1.RuntimeClass.self) { runtime in
            let overhead = CoreV1.ResourceRequirements { $0.limits = runtime.overhead?.podFixed ?? [:] }
            let scheduling: FieldPath = "scheduling"
            return Check.name(required: runtime.handler, "handler", NameRules.dnsLabel)
                + ResourceRules.errors(overhead, "overhead")
                + Check.labels(runtime.scheduling?.nodeSelector ?? [:], scheduling.child("nodeSelector"))
                + TolerationRules.errors(runtime.scheduling?.tolerations ?? [], scheduling.child("tolerations"))
        }
    }
}
