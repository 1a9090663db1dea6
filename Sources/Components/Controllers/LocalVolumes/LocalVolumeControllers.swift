package import ControllerRuntime
package import Core
package import KubernetesAPI

/// The controllers that do for the driver `local.martlet.io` what CSI's sidecars do for others, and their account.
package enum LocalVolumeControllers {
    /// The service account in `kube-system` that all of them have.
    package static let account = "local-volume-controller"

    /// Returns the controllers.
    /// - Parameter started: the time at which they begin to run.
    package static func all(started: Instant) -> [any Controller] {
        [
            LocalVolumeProvisioner(started: started), LocalVolumeReclaimer(), LocalVolumeReconciler(),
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
