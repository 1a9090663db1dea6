package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Removes the tracking finalizer from the pods of Jobs that are finished, being deleted or gone.
package struct JobOrphanController: Controller {
    package static let name = "job-orphan-controller"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.Pod.resource) { change, _ in
                guard let pod = change.new.map(CoreV1.Pod.init(underlying:)), Self.isHeld(pod) else { return [] }
                return [ObjectKey(pod.metadata)]
            },
            Watch(BatchV1.Job.resource) { change, world in
                if let job = change.new.map(BatchV1.Job.init(underlying:)), JobController.isTracked(job) { return [] }
                // Pods without an owner may have waited for this job to adopt them.
                let pods = world.list(CoreV1.Pod.self, namespace: change.metadata.namespace)
                return pods.filter(Self.isHeld).map { ObjectKey($0.metadata) }
            },
        ]
    }

    private static func isHeld(_ pod: CoreV1.Pod) -> Bool { pod.metadata.finalizers.contains(JobLabels.finalizer) }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let pod = world.get(CoreV1.Pod.self, key), Self.isHeld(pod) else { return Reconciliation() }
        guard let owner = pod.metadata.controllerReference else {
            let isWanted = !pod.metadata.isDeleting && self.isWanted(pod, world)
            return Reconciliation(isWanted ? [] : [.releaseFromJob(pod)])
        }
        // Others may use the finalizer too.
        guard owner.isOwner(ofKind: BatchV1.Job.self) else { return Reconciliation() }
        let jobKey = ObjectKey(namespace: key.namespace, name: owner.name)
        if let job = world.get(BatchV1.Job.self, jobKey), job.metadata.uid == owner.uid {
            let isCounted = JobController.isTracked(job) || JobController.isForeign(job)
            return Reconciliation(isCounted ? [] : [.releaseFromJob(pod)])
        }
        // The informers may not have seen the job yet.
        return Reconciliation([
            Write(.requireGone(BatchV1.Job.resource, jobKey, uid: owner.uid)), .releaseFromJob(pod),
        ])
    }

    /// True if a Job will adopt the pod.
    private func isWanted(_ pod: CoreV1.Pod, _ world: borrowing World) -> Bool {
        world.list(BatchV1.Job.self, namespace: pod.metadata.namespace).contains { job in
            guard JobController.isTracked(job), !JobController.isForeign(job),
                let selector = try? LabelSelector(job.spec.selector), !selector.isEverything
            else { return false }
            return selector.matches(pod.metadata.labels)
        }
    }
}
