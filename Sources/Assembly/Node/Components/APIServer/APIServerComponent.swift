internal import APIServer
package import DesiredObjects
internal import Identity
internal import KubernetesAPI
internal import Linux
package import NodeConfiguration
internal import Settings

/// The API server and the store have a process of their own, which `ControlPlaneNode` runs.
extension APIServerSection: NodeComponent {
    package var logNames: [String] { ["apiserver", "dashboard"] }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        // This gives the roles `edit` and `admin` the right to read their namespace's past.
        let labels = ["rbac.authorization.k8s.io/aggregate-to-edit": "true"]
        let history = DesiredObject.role(RBACV1.ClusterRole.historyName, rules: [HistoryRight.rule], labels: labels)
        let requests = "system:certificates.k8s.io:certificatesigningrequests:"
        let server = RBACV1.Subject(kind: "User", name: ClusterCertificate.kubeletClient.user)
        return [
            history.keptByAll,
            // Joining machines, and nodes for themselves, request kubelet certificates and have them approved.
            .binding("martlet:kubelet-bootstrap", role: "system:node-bootstrapper", subjects: [.bootstrappers]),
            .binding("martlet:node-autoapprove-bootstrap", role: requests + "nodeclient", subjects: [.bootstrappers]),
            .binding(
                "martlet:node-autoapprove-certificate-rotation",
                role: requests + "selfnodeclient",
                subjects: [.nodes]
            ),
            // A node's components follow the Services with its kubelet's certificate.
            .binding("martlet:node-proxier", role: "system:node-proxier", subjects: [.nodes]),
            // The API server needs this at kubelets that are not Martlet's.
            .binding("martlet:kubelet-api", role: "system:kubelet-api-admin", subjects: [server]),
        ]
    }
}

extension StoreSection: NodeComponent {
    package var logNames: [String] { ["store"] }
}
