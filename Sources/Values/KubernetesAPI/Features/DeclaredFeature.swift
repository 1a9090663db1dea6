/// A feature that kubelets list in `status.declaredFeatures`, so that an older node is not asked for it (KEP-5328).
///
/// Each has the name of its feature gate. The cases are in the order of these names, as the API demands of the list.
package enum DeclaredFeature: String, CaseIterable, Sendable {
    /// The kubelet accepts exec, attach and port forwarding over WebSockets.
    case webSockets = "ExtendWebSocketsToKubelet"
    /// The kubelet resizes a pod's `spec.resources`.
    case podLevelResize = "InPlacePodLevelResourcesVerticalScaling"
    /// The kubelet resizes init containers that are not sidecars.
    case initContainerResize = "InPlacePodVerticalScalingInitContainers"
    /// The kubelet follows restart rules with the action `RestartAllContainers`.
    case restartAllContainers = "RestartAllContainersOnContainerExits"

    /// The features that a node needs to run a pod.
    package static func needed(toRun spec: CoreV1.PodSpec) -> [DeclaredFeature] {
        func restartsAll(_ container: CoreV1.Container) -> Bool {
            container.restartPolicyRules.contains { $0.action == "RestartAllContainers" }
        }
        let isNeeded = spec.containers.contains(where: restartsAll) || spec.initContainers.contains(where: restartsAll)
        return isNeeded ? [.restartAllContainers] : []
    }

    /// The features that a node needs to follow an update of one of its pods.
    package static func needed(toChange old: CoreV1.PodSpec, to new: CoreV1.PodSpec) -> [DeclaredFeature] {
        func amounts(_ resources: CoreV1.ResourceRequirements?) -> [[String: Quantity]]? {
            resources.map { [$0.requests.mapValues(\.amount), $0.limits.mapValues(\.amount)] }
        }
        let resizesInitContainer = zip(old.initContainers, new.initContainers).contains { old, new in
            !old.isSidecar && amounts(old.resources) != amounts(new.resources)
        }
        return (amounts(old.resources) != amounts(new.resources) ? [.podLevelResize] : [])
            + (resizesInitContainer ? [.initContainerResize] : [])
    }

    /// True if the node lists the feature.
    package func isDeclared(by node: CoreV1.Node) -> Bool { node.status.declaredFeatures.contains(self.rawValue) }
}
