package import KubernetesAPI

/// An object that maintains replicas of one pod template: a ReplicaSet, or its predecessor, a ReplicationController.
package protocol ReplicaOwner: BuiltInObject {
    /// The name of the controller that is in charge of these objects.
    static var controllerName: String { get }

    /// The desired number of pods.
    var replicas: Int { get }
    /// The pods' label selector.
    var podSelector: MetaV1.LabelSelector? { get }
    /// The pod template.
    var podTemplate: CoreV1.PodTemplateSpec { get }
    /// The seconds a pod must be ready before it counts as available.
    var minReadySeconds: Int32 { get }
    /// The replica status. A ReplicationController has no `terminatingReplicas`, and ignores it.
    var replicaStatus: AppsV1.ReplicaSetStatus { get set }
}

extension AppsV1.ReplicaSet: ReplicaOwner {
    package static let controllerName = "replicaset-controller"

    package var replicas: Int { Int(self.spec.replicas ?? 1) }
    package var podSelector: MetaV1.LabelSelector? { self.spec.selector }
    package var podTemplate: CoreV1.PodTemplateSpec { self.spec.template }
    package var minReadySeconds: Int32 { self.spec.minReadySeconds }
    package var replicaStatus: AppsV1.ReplicaSetStatus {
        get { self.status }
        set { self.status = newValue }
    }
}

extension CoreV1.ReplicationController: ReplicaOwner {
    package static let controllerName = "replication-controller"

    package var replicas: Int { Int(self.spec.replicas ?? 1) }
    package var podSelector: MetaV1.LabelSelector? {
        // An empty selector would match every pod.
        guard !self.spec.selector.isEmpty else { return nil }
        return MetaV1.LabelSelector { $0.matchLabels = self.spec.selector }
    }
    package var podTemplate: CoreV1.PodTemplateSpec { self.spec.template ?? CoreV1.PodTemplateSpec() }
    package var minReadySeconds: Int32 { self.spec.minReadySeconds }
    package var replicaStatus: AppsV1.ReplicaSetStatus {
        get {
            AppsV1.ReplicaSetStatus {
                $0.replicas = self.status.replicas
                $0.fullyLabeledReplicas = self.status.fullyLabeledReplicas
                $0.observedGeneration = self.status.observedGeneration
                $0.readyReplicas = self.status.readyReplicas
                $0.availableReplicas = self.status.availableReplicas
                $0.conditions = self.status.conditions.map { condition in
                    AppsV1.ReplicaSetCondition {
                        $0.type = condition.type
                        $0.status = condition.status
                        $0.lastTransitionTime = condition.lastTransitionTime
                        $0.reason = condition.reason
                        $0.message = condition.message
                    }
                }
            }
        }
        set {
            self.status.replicas = newValue.replicas
            self.status.fullyLabeledReplicas = newValue.fullyLabeledReplicas
            self.status.observedGeneration = newValue.observedGeneration
            self.status.readyReplicas = newValue.readyReplicas
            self.status.availableReplicas = newValue.availableReplicas
            self.status.conditions = newValue.conditions.map { condition in
                CoreV1.ReplicationControllerCondition {
                    $0.type = condition.type
                    $0.status = condition.status
                    $0.lastTransitionTime = condition.lastTransitionTime
                    $0.reason = condition.reason
                    $0.message = condition.message
                }
            }
        }
    }
}
