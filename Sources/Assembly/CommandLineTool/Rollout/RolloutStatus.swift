internal import ClientSession
internal import KubernetesAPI
internal import Wire

/// A rollout's progress, in kubectl's wording.
struct RolloutStatus: Hashable, Sendable {
    var text: String
    var isDone = false

    private static let revision = "deployment.kubernetes.io/revision"

    /// - Parameter revision: the revision that a Deployment must run; 0 accepts any.
    /// - Throws: `CommandError` where the rollout has failed, or there is none of the kind.
    init(_ object: Message, kind: String, revision: Int64 = 0) throws(CommandError) {
        switch object.schema {
        case AppsV1.Deployment.schema: try self.init(AppsV1.Deployment(underlying: object), revision: revision)
        case AppsV1.DaemonSet.schema: try self.init(AppsV1.DaemonSet(underlying: object))
        case AppsV1.StatefulSet.schema: try self.init(AppsV1.StatefulSet(underlying: object))
        default: throw CommandError("no status viewer has been implemented for \(kind)")
        }
    }

    private init(_ text: String, isDone: Bool = false) {
        self.text = text
        self.isDone = isDone
    }

    private init(_ deployment: AppsV1.Deployment, revision: Int64) throws(CommandError) {
        let name = deployment.metadata.name
        let status = deployment.status
        if revision > 0 {
            let running = Int64(deployment.metadata.annotations[Self.revision] ?? "") ?? 0
            guard running == revision else {
                throw CommandError(
                    "desired revision (\(revision)) is different from the running revision (\(running))"
                )
            }
        }
        guard deployment.metadata.generation <= status.observedGeneration else {
            self.init("Waiting for deployment spec update to be observed...")
            return
        }
        if status.conditions.first(where: { $0.type == .progressing })?.reason == "ProgressDeadlineExceeded" {
            throw CommandError("deployment \"\(name)\" exceeded its progress deadline")
        }
        let wanted = deployment.spec.replicas ?? 1
        let waiting = "Waiting for deployment \"\(name)\" rollout to finish:"
        if status.updatedReplicas < wanted {
            self.init("\(waiting) \(status.updatedReplicas) out of \(wanted) new replicas have been updated...")
        } else if status.replicas > status.updatedReplicas {
            let old = Int64(status.replicas) - Int64(status.updatedReplicas)
            self.init("\(waiting) \(old) old replicas are pending termination...")
        } else if status.availableReplicas < status.updatedReplicas {
            let counts = "\(status.availableReplicas) of \(status.updatedReplicas)"
            self.init("\(waiting) \(counts) updated replicas are available...")
        } else {
            self.init("deployment \"\(name)\" successfully rolled out", isDone: true)
        }
    }

    private init(_ set: AppsV1.DaemonSet) throws(CommandError) {
        try Self.check(set.spec.updateStrategy.type)
        let name = set.metadata.name
        let status = set.status
        let waiting = "Waiting for daemon set \"\(name)\" rollout to finish:"
        let wanted = status.desiredNumberScheduled
        if set.metadata.generation > status.observedGeneration {
            self.init("Waiting for daemon set spec update to be observed...")
        } else if status.updatedNumberScheduled < wanted {
            self.init("\(waiting) \(status.updatedNumberScheduled) out of \(wanted) new pods have been updated...")
        } else if status.numberAvailable < wanted {
            self.init("\(waiting) \(status.numberAvailable) of \(wanted) updated pods are available...")
        } else {
            self.init("daemon set \"\(name)\" successfully rolled out", isDone: true)
        }
    }

    private init(_ set: AppsV1.StatefulSet) throws(CommandError) {
        try Self.check(set.spec.updateStrategy.type)
        let status = set.status
        let wanted = Int64(set.spec.replicas ?? 1)
        let observed = status.observedGeneration
        guard observed != 0, set.metadata.generation <= observed else {
            self.init("Waiting for statefulset spec update to be observed...")
            return
        }
        guard Int64(status.readyReplicas) >= wanted else {
            self.init("Waiting for \(wanted - Int64(status.readyReplicas)) pods to be ready...")
            return
        }
        if let partition = set.spec.updateStrategy.rollingUpdate?.partition {
            let new = wanted - Int64(partition)
            guard Int64(status.updatedReplicas) >= new else {
                let counts = "\(status.updatedReplicas) out of \(new)"
                self.init("Waiting for partitioned roll out to finish: \(counts) new pods have been updated...")
                return
            }
            let text = "partitioned roll out complete: \(status.updatedReplicas) new pods have been updated..."
            self.init(text, isDone: true)
        } else if status.updateRevision != status.currentRevision {
            let place = "\(status.updatedReplicas) pods at revision \(status.updateRevision)..."
            self.init("waiting for statefulset rolling update to complete \(place)")
        } else {
            let place = "\(status.currentReplicas) pods at revision \(status.currentRevision)..."
            self.init("statefulset rolling update complete \(place)", isDone: true)
        }
    }

    private static func check(_ strategy: AppsV1.UpdateStrategyType) throws(CommandError) {
        guard strategy == .rollingUpdate else {
            throw CommandError("rollout status is only available for RollingUpdate strategy type")
        }
    }
}
