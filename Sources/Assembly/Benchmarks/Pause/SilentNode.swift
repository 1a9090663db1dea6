internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Marks the nodes as unknown and their pods as not ready, as the node controller does after missed heartbeats. A
/// controller on another machine does that while this one is suspended; the cluster's own does it after a longer pause.
struct SilentNode {
    var client: KubernetesClient

    func report() async throws {
        let nodes: ObjectList<CoreV1.Node> = try await self.client.list()
        for node in nodes.items {
            try await self.write(CoreV1.Node.self, namespace: nil, name: node.metadata.name) { node in
                for index in node.status.conditions.indices {
                    node.status.conditions[index].status = .unknown
                    node.status.conditions[index].reason = "NodeStatusUnknown"
                    node.status.conditions[index].message = "Kubelet stopped posting node status."
                }
            }
        }
        let pods: ObjectList<CoreV1.Pod> = try await self.client.list()
        for pod in pods.items {
            try await self.write(CoreV1.Pod.self, namespace: pod.metadata.namespace, name: pod.metadata.name) { pod in
                for index in pod.status.conditions.indices where pod.status.conditions[index].type == .ready {
                    pod.status.conditions[index].status = .false
                }
            }
        }
    }

    /// Updates an object's status, and retries after a conflict with the kubelet's update.
    private func write<T: BuiltInObject>(
        _ type: T.Type,
        namespace: String?,
        name: String,
        change: (inout T) -> Void
    ) async throws {
        while true {
            var object: T = try await self.client.get(namespace: namespace, name: name)
            change(&object)
            do {
                try await self.client.updateStatus(object)
                return
            } catch let error as StatusError where error.reason == .conflict {
                continue
            }
        }
    }
}
