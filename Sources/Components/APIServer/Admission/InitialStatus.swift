internal import KubernetesAPI

/// Sets the initial status of new objects, and similar fields that the server rather than the client decides.
struct InitialStatus: AdmissionStep {
    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create, attributes.subresource.isEmpty else { return }
        switch attributes.object.schema {
        case CoreV1.Namespace.schema:
            attributes.edit(CoreV1.Namespace.self) {
                $0.status.phase = .active
                if !$0.spec.finalizers.contains(.kubernetes) { $0.spec.finalizers.append(.kubernetes) }
            }
        case CoreV1.Pod.schema:
            attributes.edit(CoreV1.Pod.self) {
                $0.status.phase = .pending
                $0.status.qosClass = CoreV1.PodQOSClass.of($0.spec)
                if !$0.spec.schedulingGates.isEmpty { Self.noteGates(&$0) }
            }
        case CoreV1.PersistentVolume.schema:
            attributes.edit(CoreV1.PersistentVolume.self) { $0.status.phase = .pending }
        case CoreV1.PersistentVolumeClaim.schema:
            attributes.edit(CoreV1.PersistentVolumeClaim.self) { $0.status.phase = .pending }
        case APIRegistrationV1.APIService.schema:
            attributes.edit(APIRegistrationV1.APIService.self) {
                guard $0.spec.service == nil else { return }
                $0.set(.local, $0.metadata.creationTimestamp)
            }
        default: break
        }
    }

    /// Records in a pod's status that it has scheduling gates. The scheduler ignores gated pods, so it never would.
    private static func noteGates(_ pod: inout CoreV1.Pod) {
        let created = pod.metadata.creationTimestamp
        pod.status.conditions.append(
            CoreV1.PodCondition {
                $0.type = .podScheduled
                $0.status = .false
                $0.reason = "SchedulingGated"
                $0.message = "Scheduling is blocked due to non-empty scheduling gates"
                $0.lastTransitionTime = created
            }
        )
    }
}
