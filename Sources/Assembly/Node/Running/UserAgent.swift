/// The `User-Agent` of a component, whose first part becomes its name in `managedFields`.
package enum UserAgent {
    /// GitOps tools ignore differences by the field manager's name, so a component that Kubernetes also has is named
    /// as it is there.
    package static func of(_ component: String) -> String {
        switch component {
        case "controller-manager", "scheduler", "proxy": "kube-\(component)/martlet"
        case "kubelet", "cloud-controller-manager": "\(component)/martlet"
        default: "martlet-\(component)"
        }
    }
}
