package import ControllerRuntime
package import KubernetesAPI

/// The controllers that do for the driver `local.martlet.io` what CSI's sidecars do for others, and their account.
package enum LocalVolumeControllers {
    /// The service account in `kube-system` that all of them have.
    package static let account = "local-volume-controller"

    /// Returns the controllers.
    package static func all(doubt: ProvisioningDoubt) -> [any Controller] {
        [
            LocalVolumeProvisioner(doubt: doubt), LocalVolumeReclaimer(), LocalVolumeReconciler(),
            LocalVolumeResizer(), VolumeSnapshotController(), SnapshotContentController(), SnapshotSourceController(),
        ]
    }

    /// The rules of the account's role, which is none of Kubernetes' own.
    package static var rules: [RBACV1.PolicyRule] {
        let snapshots = SnapshotContract.group
        let rules: [(group: String, resources: [String], verbs: [String])] = [
            ("", ["persistentvolumes"], ["get", "create", "update", "patch", "delete"]),
            ("", ["persistentvolumeclaims"], ["get", "patch"]),
            ("", ["persistentvolumeclaims/status"], ["update"]),
            ("", ["pods"], ["delete"]),
            ("", ["nodes/proxy"], ["create"]),
            ("", ["events"], ["create", "patch", "update"]),
            (snapshots, ["volumesnapshotclasses"], ["get"]),
            (snapshots, ["volumesnapshots"], ["get", "patch"]),
            (snapshots, ["volumesnapshotcontents"], ["get", "create", "patch", "delete"]),
            (snapshots, ["volumesnapshots/status", "volumesnapshotcontents/status"], ["update"]),
        ]
        return rules.map { rule in
            RBACV1.PolicyRule {
                $0.apiGroups = [rule.group]
                $0.resources = rule.resources
                $0.verbs = rule.verbs
            }
        }
    }
}
