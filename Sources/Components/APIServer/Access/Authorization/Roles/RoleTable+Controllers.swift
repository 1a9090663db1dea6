extension RoleTable {
    /// The roles of the controllers, each bound to a service account of its own.
    mutating func addControllerPolicy() {
        self.addStorageControllers()
        self.addDeviceControllers()
        self.addAccessControllers()
        self.addBatchControllers()
        self.addWorkloadControllers()
        self.addNetworkControllers()
        self.addLifecycleControllers()
    }

    private mutating func addStorageControllers() {
        self.controller("attachdetach-controller") {
            $0.allow([.list, .watch], on: ["persistentvolumeclaims", "persistentvolumes"])
            $0.allow([.read], on: ["nodes"])
            $0.allow([.patch, .update], on: ["nodes/status"])
            $0.allow([.list, .watch], on: ["pods"])
            $0.allowRecordingEvents()
            $0.allow([.read, .create, .delete], on: ["volumeattachments"], in: [.storage])
            $0.allow([.read], on: ["csidrivers"], in: [.storage])
            $0.allow([.read], on: ["csinodes"], in: [.storage])
        }
        self.controller("ephemeral-volume-controller") {
            $0.allow([.read], on: ["pods"])
            $0.allow([.update], on: ["pods/finalizers"])
            $0.allow([.read, .create], on: ["persistentvolumeclaims"])
            $0.allowRecordingEvents()
        }
        self.controller("expand-controller") {
            $0.allow([.read, .patch, .update], on: ["persistentvolumes"])
            $0.allow([.patch, .update], on: ["persistentvolumeclaims/status"])
            $0.allow([.read], on: ["persistentvolumeclaims"])
            $0.allowRecordingEvents()
        }
        self.controller("persistent-volume-binder") {
            $0.allow([.read, .create, .delete, .update], on: ["persistentvolumes"])
            $0.allow([.update], on: ["persistentvolumes/status"])
            $0.allow([.read, .update], on: ["persistentvolumeclaims"])
            $0.allow([.update], on: ["persistentvolumeclaims/status"])
            $0.allow([.read, .create, .delete], on: ["pods"])
            $0.allow([.read], on: ["storageclasses"], in: [.storage])
            $0.allow([.list, .watch], on: ["nodes"])
            $0.allowRecordingEvents()
            $0.allow([.watch], on: ["events"])
        }
        self.controller("pv-protection-controller") {
            $0.allow([.read, .update], on: ["persistentvolumes"])
            $0.allowRecordingEvents()
        }
        self.controller("pvc-protection-controller") {
            $0.allow([.read, .update], on: ["persistentvolumeclaims"])
            $0.allow([.update], on: ["persistentvolumeclaims/status"])
            $0.allow([.read], on: ["pods"])
            $0.allowRecordingEvents()
        }
        self.controller("selinux-warning-controller") {
            $0.allowRecordingEvents()
            $0.allow([.read], on: ["persistentvolumes"])
            $0.allow([.read], on: ["persistentvolumeclaims"])
            $0.allow([.read], on: ["pods"])
            $0.allow([.read], on: ["csidrivers"], in: [.storage])
        }
        self.controller("volumeattributesclass-protection-controller") {
            $0.allow([.read], on: ["persistentvolumeclaims"])
            $0.allow([.read], on: ["persistentvolumes"])
            $0.allow([.read, .update], on: ["volumeattributesclasses"], in: [.storage])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addDeviceControllers() {
        self.controller("device-taint-eviction-controller") {
            $0.allow([.read, .delete], on: ["pods"])
            $0.allow([.patch, .update], on: ["pods/status"])
            $0.allow([.read], on: ["resourceclaims"], in: [.resource])
            $0.allow([.read], on: ["resourceslices"], in: [.resource])
            $0.allow([.read], on: ["deviceclasses"], in: [.resource])
            $0.allowRecordingEvents()
        }
        self.controller("resource-claim-controller") {
            $0.allow([.read], on: ["pods"])
            $0.allow([.update], on: ["pods/finalizers"])
            $0.allow([.read, .create, .delete], on: ["resourceclaims"], in: [.resource])
            $0.allow([.patch, .update], on: ["resourceclaims", "resourceclaims/status"], in: [.resource])
            $0.allow([.patch, .update], on: ["pods/status"])
            $0.allowRecordingEvents()
            $0.allow([.patch, .update], on: ["resourceclaims/binding"], in: [.resource])
        }
    }

    private mutating func addAccessControllers() {
        self.controller("certificate-controller") {
            $0.allow([.read, .delete], on: ["certificatesigningrequests"], in: [.certificates])
            $0.allow(
                [.update],
                on: ["certificatesigningrequests/approval", "certificatesigningrequests/status"],
                in: [.certificates]
            )
            $0.allow(
                [.approve],
                on: ["signers"],
                in: [.certificates],
                names: ["kubernetes.io/kube-apiserver-client-kubelet"]
            )
            $0.allow(
                [.sign],
                on: ["signers"],
                in: [.certificates],
                names: [
                    "kubernetes.io/kube-apiserver-client", "kubernetes.io/kube-apiserver-client-kubelet",
                    "kubernetes.io/kubelet-serving", "kubernetes.io/legacy-unknown",
                ]
            )
            $0.allow([.create], on: ["subjectaccessreviews"], in: [.authorization])
            $0.allowRecordingEvents()
        }
        self.controller("clusterrole-aggregation-controller") {
            $0.allow([.read, .escalate, .patch, .update], on: ["clusterroles"], in: [.rbac])
        }
        self.controller("legacy-service-account-token-cleaner") {
            $0.allow([.get], on: ["configmaps"], names: ["kube-apiserver-legacy-service-account-token-tracking"])
            $0.allow([.delete, .patch], on: ["secrets"])
        }
        self.controller("root-ca-cert-publisher") {
            $0.allow([.create, .update], on: ["configmaps"])
            $0.allowRecordingEvents()
        }
        self.controller("service-account-controller") {
            $0.allow([.create], on: ["serviceaccounts"])
            $0.allowRecordingEvents()
        }
        self.controller("validatingadmissionpolicy-status-controller") {
            $0.allow([.read], on: ["validatingadmissionpolicies"], in: [.admissionRegistration])
            $0.allow([.get, .patch, .update], on: ["validatingadmissionpolicies/status"], in: [.admissionRegistration])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addBatchControllers() {
        self.controller("cronjob-controller") {
            $0.allow([.read, .update], on: ["cronjobs"], in: [.batch])
            $0.allow([.read, .create, .delete, .patch, .update], on: ["jobs"], in: [.batch])
            $0.allow([.update], on: ["cronjobs/status"], in: [.batch])
            $0.allow([.update], on: ["cronjobs/finalizers"], in: [.batch])
            $0.allow([.delete, .list, .watch], on: ["pods"])
            $0.allowRecordingEvents()
        }
        self.controller("job-controller") {
            $0.allow([.read, .patch, .update], on: ["jobs"], in: [.batch])
            $0.allow([.update], on: ["jobs/status"], in: [.batch])
            $0.allow([.update], on: ["jobs/finalizers"], in: [.batch])
            $0.allow([.create, .delete, .list, .patch, .watch], on: ["pods"])
            $0.allowRecordingEvents()
        }
        self.controller("ttl-after-finished-controller") {
            $0.allow([.read, .delete], on: ["jobs"], in: [.batch])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addWorkloadControllers() {
        self.controller("daemon-set-controller") {
            $0.allow([.read], on: ["daemonsets"], in: [.apps, .extensions])
            $0.allow([.update], on: ["daemonsets/status"], in: [.apps, .extensions])
            $0.allow([.update], on: ["daemonsets/finalizers"], in: [.apps, .extensions])
            $0.allow([.list, .watch], on: ["nodes"])
            $0.allow([.create, .delete, .list, .patch, .watch], on: ["pods"])
            $0.allow([.create], on: ["pods/binding"])
            $0.allow([.read, .create, .delete, .patch, .update], on: ["controllerrevisions"], in: [.apps])
            $0.allowRecordingEvents()
        }
        self.controller("deployment-controller") {
            $0.allow([.read, .update], on: ["deployments"], in: [.apps, .extensions])
            $0.allow([.update], on: ["deployments/status"], in: [.apps, .extensions])
            $0.allow([.update], on: ["deployments/finalizers"], in: [.apps, .extensions])
            $0.allow([.read, .create, .delete, .patch, .update], on: ["replicasets"], in: [.apps, .extensions])
            $0.allow([.read, .update], on: ["pods"])
            $0.allowRecordingEvents()
        }
        self.controller("disruption-controller") {
            $0.allow([.read], on: ["deployments"], in: [.apps, .extensions])
            $0.allow([.read], on: ["replicasets"], in: [.apps, .extensions])
            $0.allow([.read], on: ["replicationcontrollers"])
            $0.allow([.read], on: ["poddisruptionbudgets"], in: [.policy])
            $0.allow([.read], on: ["statefulsets"], in: [.apps])
            $0.allow([.update], on: ["poddisruptionbudgets/status"], in: [.policy])
            $0.allow([.patch, .update], on: ["pods/status"])
            $0.allow([.get], on: ["*/scale"], in: [.any])
            $0.allowRecordingEvents()
        }
        self.controller("horizontal-pod-autoscaler") {
            $0.allow([.read], on: ["horizontalpodautoscalers"], in: [.autoscaling])
            $0.allow([.update], on: ["horizontalpodautoscalers/status"], in: [.autoscaling])
            $0.allow([.get, .update], on: ["*/scale"], in: [.any])
            $0.allow([.list, .watch], on: ["pods"])
            $0.allow([.list, .watch], on: ["pods"], in: [.metrics])
            $0.allow([.read], on: ["*"], in: [.customMetrics])
            $0.allow([.read], on: ["*"], in: [.externalMetrics])
            $0.allowRecordingEvents()
        }
        self.controller("replicaset-controller") {
            $0.allow([.read, .update], on: ["replicasets"], in: [.apps, .extensions])
            $0.allow([.update], on: ["replicasets/status"], in: [.apps, .extensions])
            $0.allow([.update], on: ["replicasets/finalizers"], in: [.apps, .extensions])
            $0.allow([.create, .delete, .list, .patch, .watch], on: ["pods"])
            $0.allowRecordingEvents()
        }
        self.controller("replication-controller") {
            $0.allow([.read, .update], on: ["replicationcontrollers"])
            $0.allow([.update], on: ["replicationcontrollers/status"])
            $0.allow([.update], on: ["replicationcontrollers/finalizers"])
            $0.allow([.create, .delete, .list, .patch, .watch], on: ["pods"])
            $0.allowRecordingEvents()
        }
        self.controller("statefulset-controller") {
            $0.allow([.list, .watch], on: ["pods"])
            $0.allow([.read], on: ["statefulsets"], in: [.apps])
            $0.allow([.update], on: ["statefulsets/status"], in: [.apps])
            $0.allow([.update], on: ["statefulsets/finalizers"], in: [.apps])
            $0.allow([.create, .delete, .get, .patch, .update], on: ["pods"])
            $0.allow([.read, .create, .delete, .patch, .update], on: ["controllerrevisions"], in: [.apps])
            $0.allow([.read, .create], on: ["persistentvolumeclaims"])
            $0.allow([.delete, .update], on: ["persistentvolumeclaims"])
            $0.allow([.update], on: ["pods/finalizers"])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addNetworkControllers() {
        self.controller("endpoint-controller") {
            $0.allow([.read], on: ["pods", "services"])
            $0.allow([.read, .create, .delete, .update], on: ["endpoints"])
            $0.allow([.create], on: ["endpoints/restricted"])
            $0.allowRecordingEvents()
        }
        self.controller("endpointslice-controller") {
            $0.allow([.read], on: ["nodes", "pods", "services"])
            $0.allow([.update], on: ["services/finalizers"])
            $0.allow([.read, .create, .delete, .update], on: ["endpointslices"], in: [.discovery])
            $0.allowRecordingEvents()
        }
        self.controller("endpointslicemirroring-controller") {
            $0.allow([.read], on: ["endpoints", "services"])
            $0.allow([.update], on: ["services/finalizers"])
            $0.allow([.update], on: ["endpoints/finalizers"])
            $0.allow([.read, .create, .delete, .update], on: ["endpointslices"], in: [.discovery])
            $0.allowRecordingEvents()
        }
        self.controller("route-controller") {
            $0.allow([.list, .watch], on: ["nodes"])
            $0.allow([.patch], on: ["nodes/status"])
            $0.allowRecordingEvents()
        }
        self.controller("service-cidrs-controller") {
            $0.allow([.read, .patch, .update], on: ["servicecidrs"], in: [.networking])
            $0.allow([.patch, .update], on: ["servicecidrs/finalizers"], in: [.networking])
            $0.allow([.patch, .update], on: ["servicecidrs/status"], in: [.networking])
            $0.allow([.read], on: ["ipaddresses"], in: [.networking])
            $0.allowRecordingEvents()
        }
        self.controller("service-controller") {
            $0.allow([.read], on: ["services"])
            $0.allow([.patch, .update], on: ["services/status"])
            $0.allow([.list, .watch], on: ["nodes"])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addLifecycleControllers() {
        self.controller("generic-garbage-collector") {
            $0.allow([.read, .delete, .patch, .update], on: ["*"], in: [.any])
            $0.allowRecordingEvents()
        }
        self.controller("namespace-controller") {
            $0.allow([.read, .delete], on: ["namespaces"])
            $0.allow([.update], on: ["namespaces/finalize", "namespaces/status"])
            $0.allow([.read, .delete, .deletecollection], on: ["*"], in: [.any])
        }
        self.controller("node-controller") {
            $0.allow([.read, .delete, .patch, .update], on: ["nodes"])
            $0.allow([.patch, .update], on: ["nodes/status"])
            $0.allow([.patch, .update], on: ["pods/status"])
            $0.allow([.read, .delete], on: ["pods"])
            $0.allow([.read], on: ["leases"], in: [.coordination])
            $0.allowRecordingEvents()
        }
        self.controller("pod-garbage-collector") {
            $0.allow([.delete, .list, .watch], on: ["pods"])
            $0.allow([.read], on: ["nodes"])
            $0.allow([.patch], on: ["pods/status"])
        }
        self.controller("resourcequota-controller") {
            $0.allow([.list, .watch], on: ["*"], in: [.any])
            $0.allow([.update], on: ["resourcequotas/status"])
            $0.allowRecordingEvents()
        }
        self.controller("ttl-controller") {
            $0.allow([.list, .patch, .update, .watch], on: ["nodes"])
            $0.allowRecordingEvents()
        }
    }
}
