internal import KubernetesAPI
internal import Wire

/// Validation of the statuses that count pods: no count is negative, and no part is greater than its whole.
enum WorkloadStatusRules {
    private static let path: FieldPath = "status"

    static func register(_ table: inout ValidationRules.Registration) {
        table.onStatus(CoreV1.ReplicationController.self) { new, _ in Self.replicaErrors(new.status.underlying) }
        table.onStatus(AppsV1.ReplicaSet.self) { new, _ in Self.replicaErrors(new.status.underlying) }
        table.onStatus(AppsV1.Deployment.self) { new, _ in Self.replicaErrors(new.status.underlying) }
        table.onStatus(AppsV1.StatefulSet.self) { new, _ in
            Self.replicaErrors(new.status.underlying, ready: "status.readyReplicas")
        }
        table.onStatus(AppsV1.DaemonSet.self) { new, _ in Self.countErrors(new.status.underlying) }
        table.onStatus(BatchV1.Job.self) { new, _ in Self.countErrors(new.status.underlying) }
        table.onStatus(PolicyV1.PodDisruptionBudget.self) { new, _ in
            Self.countErrors(new.status.underlying, except: "observedGeneration")
        }
        table.onStatus(AutoscalingV2.HorizontalPodAutoscaler.self) { new, _ in
            let conditions = new.status.conditions.enumerated().flatMap { index, condition in
                let place = FieldPath("status.conditions").index(index).child("observedGeneration")
                return Check.nonNegative(condition.observedGeneration, place)
            }
            return conditions + Self.countErrors(new.status.underlying, except: "observedGeneration")
        }
    }

    private static func countErrors(_ status: Message, except unchecked: String? = nil) -> [FieldError] {
        status.schema.fieldsInJSONOrder.flatMap { field -> [FieldError] in
            guard case .int(let count) = status[field.number], let name = field.json, name != unchecked else {
                return []
            }
            return Check.nonNegative(count, Self.path.child(name))
        }
    }

    /// - Parameter ready: the name of `readyReplicas` in this kind's messages.
    private static func replicaErrors(_ status: Message, ready: String = "readyReplicas") -> [FieldError] {
        func count(_ name: String) -> Int64 {
            guard let field = status.schema.field(json: name), case .int(let count) = status[field.number] else {
                return 0
            }
            return count
        }
        func errors(of part: String, within whole: String, called name: String) -> [FieldError] {
            guard status.schema.field(json: part) != nil, count(part) > count(whole) else { return [] }
            return [.invalid(Self.path.child(part), .integer(count(part)), "cannot be greater than \(name)")]
        }
        let parts = [
            "fullyLabeledReplicas", "updatedReplicas", "readyReplicas", "currentReplicas", "availableReplicas",
        ]
        return Self.countErrors(status)
            + parts.flatMap { errors(of: $0, within: "replicas", called: "status.replicas") }
            + errors(of: "availableReplicas", within: "readyReplicas", called: ready)
    }
}
