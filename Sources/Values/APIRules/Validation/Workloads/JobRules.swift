internal import KubernetesAPI
internal import Wire

/// Validation of Jobs and of a CronJob's job template.
enum JobRules {
    private static let managerBytesMax = 63

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(BatchV1.Job.self) { job in
            let path: FieldPath = "spec"
            var errors = Self.errors(job.spec, path)
            if job.spec.selector == nil { errors.append(.required(path.child("selector"))) }
            return errors + Check.selector(job.spec.selector, path.child("selector"))
                + WorkloadRules.mismatchErrors(
                    of: job.spec.template,
                    selector: job.spec.selector,
                    path.child("template")
                )
        }
        table.onCreate(BatchV1.Job.self) { job in JobSelector.errors(job) + Self.hostnameErrors(job) }
        table.onUpdate(BatchV1.Job.self) { job, old in Self.updateErrors(job.spec, from: old) }
    }

    /// Validates a Job spec except for the selector, which the server generates.
    static func errors(_ spec: BatchV1.JobSpec, _ path: FieldPath) -> [FieldError] {
        var errors = Check.nonNegative(spec.parallelism, path.child("parallelism"))
        errors += Check.nonNegative(spec.completions, path.child("completions"))
        errors += Check.nonNegative(spec.activeDeadlineSeconds, path.child("activeDeadlineSeconds"))
        errors += Check.nonNegative(spec.backoffLimit, path.child("backoffLimit"))
        errors += Check.nonNegative(spec.ttlSecondsAfterFinished, path.child("ttlSecondsAfterFinished"))
        errors += Check.nonNegative(spec.backoffLimitPerIndex, path.child("backoffLimitPerIndex"))
        errors += Check.nonNegative(spec.maxFailedIndexes, path.child("maxFailedIndexes"))
        if spec.maxFailedIndexes != nil, spec.backoffLimitPerIndex == nil {
            errors.append(.required(path.child("backoffLimitPerIndex"), "when maxFailedIndexes is specified"))
        }
        if let manager = spec.managedBy {
            errors += Check.domainPath(manager, path.child("managedBy"))
            if manager.utf8.count > Self.managerBytesMax {
                errors.append(.tooLong(path.child("managedBy"), max: Self.managerBytesMax))
            }
        }
        errors += JobIndexRules.errors(spec, path)
        errors += PodFailurePolicyRules.errors(spec, path.child("podFailurePolicy"))
        errors += SuccessPolicyRules.errors(spec, path.child("successPolicy"))
        if let policy = spec.podReplacementPolicy {
            // A pod failure policy needs to know how a pod ended, so a terminating pod cannot be replaced yet.
            let policies: [BatchV1.PodReplacementPolicy] =
                spec.podFailurePolicy == nil ? [.failed, .terminatingOrFailed] : [.failed]
            if !policies.contains(policy) {
                errors.append(.notSupported(path.child("podReplacementPolicy"), policy, policies))
            }
        }
        errors += PodRules.errors(spec.template, path.child("template"))
        return errors + Self.restartErrors(spec, path.child("template.spec.restartPolicy"))
    }

    private static func restartErrors(_ spec: BatchV1.JobSpec, _ path: FieldPath) -> [FieldError] {
        let policy = spec.template.spec.restartPolicy
        if policy.isEmpty || policy == .always {
            return [.required(path, #"valid values: "OnFailure", "Never""#)]
        }
        let errors = Check.oneOf(policy, supported: [.onFailure, .never], at: path)
        guard errors.isEmpty, spec.podFailurePolicy != nil, policy != .never else { return errors }
        return [.invalid(path, policy, #"only "Never" is supported when podFailurePolicy is specified"#)]
    }

    /// The pods of an indexed job have the job's name and their index as host names.
    private static func hostnameErrors(_ job: BatchV1.Job) -> [FieldError] {
        guard job.spec.completionMode == .indexed, let count = job.spec.completions, count > 0 else { return [] }
        let hostname = "\(job.metadata.name)-\(count - 1)"
        guard !NameRules.dnsLabel(hostname).isEmpty else { return [] }
        let detail = "will not able to create pod with invalid DNS label: \(hostname)"
        return [.invalid("metadata.name", job.metadata.name, detail)]
    }

    private static func updateErrors(_ spec: BatchV1.JobSpec, from old: BatchV1.Job) -> [FieldError] {
        var errors: [FieldError] = []
        let path: FieldPath = "spec"
        if spec.completions != old.spec.completions {
            let place = path.child("completions")
            let value = spec.completions.map { BadValue.integer($0) } ?? .null
            if spec.completionMode != .indexed {
                errors.append(.invalid(place, value, Check.immutable))
            } else if spec.completions != nil, spec.completions != spec.parallelism {
                errors.append(.invalid(place, value, "can only be modified in tandem with spec.parallelism"))
            }
        }
        if !Self.isAtRest(old), spec.template != old.spec.template {
            errors.append(.invalid(path.child("template"), .message(spec.template), Check.immutable))
        } else if spec.template.spec != Self.adjusted(old.spec.template.spec, to: spec.template.spec) {
            errors.append(.invalid(path.child("template.spec"), .message(spec.template.spec), Check.immutable))
        }
        return errors
    }

    /// True if the Job is suspended, and either never ran or has had its pods stopped.
    private static func isAtRest(_ job: BatchV1.Job) -> Bool {
        let isStopped = job.status.conditions.contains { $0.type == .suspended && $0.status == .true }
        return job.spec.suspend == true && job.status.active == 0 && (job.status.startTime == nil || isStopped)
    }

    /// Returns the old pod spec with the changes that a Job at rest allows: those of its scheduling constraints and of
    /// its containers' resources (KEP-5440).
    private static func adjusted(_ old: CoreV1.PodSpec, to new: CoreV1.PodSpec) -> CoreV1.PodSpec {
        func copyResources(from sent: [CoreV1.Container], to containers: inout [CoreV1.Container]) {
            for (index, container) in zip(containers.indices, sent) {
                containers[index].resources = container.resources
            }
        }
        guard old != new else { return old }
        var allowed = old
        copyResources(from: new.containers, to: &allowed.containers)
        copyResources(from: new.initContainers, to: &allowed.initContainers)
        allowed.nodeSelector = new.nodeSelector
        allowed.tolerations = new.tolerations
        allowed.schedulingGates = new.schedulingGates
        // Only the node affinity may change, not the pod affinity.
        var affinity = allowed.affinity ?? CoreV1.Affinity()
        affinity.nodeAffinity = new.affinity?.nodeAffinity
        allowed.affinity = new.affinity == nil && affinity.underlying.isEmpty ? nil : affinity
        return allowed
    }
}
