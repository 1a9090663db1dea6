/// The `name` label of the controllers' `workqueue_` metrics, which is that of the same queue in Kubernetes.
enum QueueName {
    /// The names that do not follow from their controllers'.
    private static let irregular = [
        AttributesClassProtectionController.name: "vacprotection",
        ClaimProtectionController.name: "pvcprotection",
        ClusterRoleAggregationController.name: "ClusterRoleAggregator",
        FinishedJobController.name: "ttl_jobs_to_delete",
        GarbageCollector.name: "garbage_collector_attempt_to_delete",
        HorizontalPodAutoscalerController.name: "horizontalpodautoscaler",
        JobOrphanController.name: "job_orphan_pod",
        NodeLifecycleController.name: "node_lifecycle_controller",
        NodeTTLController.name: "ttlcontroller",
        ReplicationManager.name: "replicationmanager",
        ResourceQuotaController.name: "resourcequota_primary",
        RootCAController.name: "root_ca_cert_publisher",
        ServiceCIDRController.name: "ipaddresses",
        StaleDisruptionController.name: "stale_pod_disruption",
        TaintEvictionController.name: "noexec_taint_pod",
        VolumeProtectionController.name: "pvprotection",
    ]

    /// Returns the name of a controller's queue: `endpoint_slice` for `endpoint-slice-controller`.
    static func of(controller: String) -> String {
        Self.irregular[controller] ?? controller.replacing("-controller", with: "").replacing("-", with: "_")
    }
}
