internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

extension JobPass {
    /// Makes a pod, for an index where the job has them.
    func creation(index: Int?) -> Write {
        let prefix = index.map { "\(self.job.metadata.name)-\($0)-" } ?? "\(self.job.metadata.name)-"
        var pod = CoreV1.Pod(template: self.job.spec.template, owner: self.job, namePrefix: prefix)
        for name in [JobLabels.controllerUID, JobLabels.legacyControllerUID] {
            pod.metadata.labels[name] = self.job.metadata.uid
        }
        for name in [JobLabels.jobName, JobLabels.legacyJobName] {
            pod.metadata.labels[name] = self.job.metadata.name
        }
        pod.metadata.finalizers.append(JobLabels.finalizer)
        if let index { self.mark(&pod, index: index) }
        return .create(
            pod,
            onSuccess: EventNote(
                object: self.job,
                type: .normal,
                reason: "SuccessfulCreate",
                message: "Created pod: ",
                suffix: .name
            ),
            onFailure: EventNote(
                object: self.job,
                type: .warning,
                reason: "FailedCreate",
                message: "Error creating: ",
                suffix: .error
            )
        )
    }

    /// Gives a pod of an indexed Job its completion index, as a label, in its host name and in its environment.
    private func mark(_ pod: inout CoreV1.Pod, index: Int) {
        pod.metadata.annotations[JobLabels.completionIndex] = String(index)
        pod.metadata.labels[JobLabels.completionIndex] = String(index)
        if self.failedIndexes != nil { pod.indexFailures = self.failures(of: index) }
        pod.spec.hostname = "\(self.job.metadata.name)-\(index)"
        pod.spec.initContainers.updateEach(Self.tellIndex)
        pod.spec.containers.updateEach(Self.tellIndex)
    }

    /// The failure counts of an index, to be recorded on its next pod.
    private func failures(of index: Int) -> IndexFailures {
        guard let predecessor = self.predecessors[index] else { return IndexFailures() }
        var failures = predecessor.indexFailures
        if self.job.spec.podFailurePolicy?.match(predecessor)?.action == .ignore {
            failures.ignored += 1
        } else {
            failures.counted += 1
        }
        return failures
    }

    private static func tellIndex(_ container: inout CoreV1.Container) {
        let name = "JOB_COMPLETION_INDEX"
        guard !container.env.contains(where: { $0.name == name }) else { return }
        let variable = CoreV1.EnvVar {
            $0.name = name
            $0.valueFrom = CoreV1.EnvVarSource {
                $0.fieldRef = CoreV1.ObjectFieldSelector {
                    $0.apiVersion = "v1"
                    $0.fieldPath = "metadata.labels['\(JobLabels.completionIndex)']"
                }
            }
        }
        container.env.append(variable)
    }
}

/// The failure counts of a Job's completion index before a pod, from the pod's annotations.
struct IndexFailures: Hashable {
    /// The failures that count towards the index's limit.
    var counted = 0
    /// The failures that the Job's pod failure policy ignores.
    var ignored = 0

    var total: Int { self.counted + self.ignored }
}

extension CoreV1.Pod {
    var indexFailures: IndexFailures {
        get {
            func count(_ name: String) -> Int { Int(Int32(self.metadata.annotations[name] ?? "") ?? 0) }
            return IndexFailures(
                counted: max(0, count(JobLabels.failureCount)),
                ignored: max(0, count(JobLabels.ignoredFailureCount))
            )
        }
        set {
            self.metadata.annotations[JobLabels.failureCount] = String(newValue.counted)
            if newValue.ignored > 0 {
                self.metadata.annotations[JobLabels.ignoredFailureCount] = String(newValue.ignored)
            }
        }
    }
}
