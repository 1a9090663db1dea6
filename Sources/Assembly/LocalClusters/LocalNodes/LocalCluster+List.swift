internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
package import Logging
internal import Node
internal import NodeConfiguration
internal import Settings

extension LocalCluster {
    /// The table of `martlet node list`: each machine's state, and what the API says about its Node, if it answers.
    package func rows(logger: Logger) async -> [[String]] {
        let links = try? HostLinks()
        var objects: [CoreV1.Node]?
        if (try? self.servingControlPlane()) != nil {
            let questions = NodeQuestions(options: self.options, logger: logger)
            objects = try? await questions.askAPI { try await $0.list(CoreV1.Node.self).items }
        }
        let rows = self.nodes.map { node in
            let object = objects?.first { $0.metadata.name == node.name }
            let readiness = object.map { $0.readyCondition?.status == .true ? "Ready" : "NotReady" }
            return [
                node.name, node.isControlPlane ? "control-plane" : "worker", node.state(links).rawValue,
                readiness ?? (objects == nil ? "Unknown" : "NotJoined"),
                object?.status.nodeInfo.kubeletVersion ?? "<unknown>", node.options.nodeAddresses.flagText,
            ]
        }
        return [["NAME", "ROLE", "MACHINE", "STATUS", "VERSION", "ADDRESSES"]] + rows
    }
}
