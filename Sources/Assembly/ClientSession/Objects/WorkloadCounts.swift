internal import KubernetesAPI
internal import KubernetesClient

/// The numbers of a workload's pods, whatever its kind calls them.
package struct WorkloadCounts {
    /// The pods that it should have.
    package var wanted: Int32
    /// The pods that are ready.
    package var ready: Int32
    /// The pods of the present template.
    package var updated: Int32
    /// The pods that exist, of any template.
    package var existing: Int32
    /// True if its controller has seen its last change.
    package var isObserved: Bool

    /// True if it has pods, and all are ready and of its present template.
    package var areRolledOut: Bool {
        self.isObserved && self.wanted > 0
            && [self.ready, self.updated, self.existing].allSatisfy { $0 == self.wanted }
    }
}

extension Manifest {
    /// The numbers of its pods, if it is a workload.
    package var podCounts: WorkloadCounts {
        let typed = self.asDeployment
        let daemons = self.resource.kind == "DaemonSet" ? AppsV1.DaemonSet(viewing: self.json).status : nil
        return WorkloadCounts(
            wanted: daemons?.desiredNumberScheduled ?? typed.spec.replicas ?? 0,
            ready: daemons?.numberReady ?? typed.status.readyReplicas,
            updated: daemons?.updatedNumberScheduled ?? typed.status.updatedReplicas,
            existing: daemons?.currentNumberScheduled ?? typed.status.replicas,
            isObserved: typed.status.observedGeneration == typed.metadata.generation
        )
    }
}
