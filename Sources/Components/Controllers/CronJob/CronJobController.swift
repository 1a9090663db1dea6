internal import APIRules
package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Creates the Jobs of CronJobs on schedule.
package struct CronJobController: Controller {
    package static let name = "cronjob-controller"
    /// The number of missed runs at which a warning is reported.
    private static let missedMax = 100
    private static let scheduledAnnotation = "batch.kubernetes.io/cronjob-scheduled-timestamp"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(BatchV1.CronJob.self),
            .dependents(BatchV1.Job.self, of: BatchV1.CronJob.self) { _ in nil },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let cron = world.get(BatchV1.CronJob.self, key), !cron.metadata.isDeleting else {
            return Reconciliation()
        }
        let jobs = world.list(BatchV1.Job.self, by: .owner, cron.metadata.uid)
        var result = Reconciliation()
        var updated = cron
        self.updateActive(&updated, jobs: jobs, into: &result)
        result.writes = self.cleanUp(cron, jobs)
        let schedule = CronSchedule(cron.spec.schedule)
        let zone = schedule?.timeZone ?? cron.spec.timeZone
        if let offset = Self.offset(zone) {
            // Runs that fall due while the CronJob is suspended are skipped.
            if !(cron.spec.suspend ?? false) {
                self.run(&updated, jobs: jobs, in: world, schedule: schedule, offset: offset, into: &result, now: now)
            }
        } else {
            let name = zone ?? ""
            let message = "invalid timeZone: \(GoSyntax.quoted(name)): unknown time zone \(name)"
            result.events.append(EventNote(object: cron, type: .warning, reason: "UnknownTimeZone", message: message))
        }
        if updated.status != cron.status { result.writes.append(.updateStatus(updated).tolerating(.notFound)) }
        return result
    }

    private func run(
        _ cron: inout BatchV1.CronJob,
        jobs: [BatchV1.Job],
        in world: borrowing World,
        schedule: CronSchedule?,
        offset: (Instant) -> Duration,
        into result: inout Reconciliation,
        now: Instant
    ) {
        let text = cron.spec.schedule
        guard let schedule else {
            let problem = CronSchedule.problem(in: text) ?? ""
            let message = "unparseable schedule: \(GoSyntax.quoted(text)) : \(problem)"
            return result.events.append(
                EventNote(object: cron, type: .warning, reason: "UnparseableSchedule", message: message)
            )
        }
        if schedule.timeZone != nil {
            let link = "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"
            let message =
                "CRON_TZ or TZ used in schedule \(GoSyntax.quoted(text)) is not officially supported, "
                + "see \(link) for more details"
            result.events.append(
                EventNote(object: cron, type: .warning, reason: "UnsupportedSchedule", message: message)
            )
        }
        guard let due = self.due(cron, schedule: schedule, offset: offset, into: &result, now: now) else { return }
        let name = Self.jobName(of: cron, dueSeconds: due.secondsSinceEpoch)
        guard !jobs.contains(where: { $0.metadata.name == name }) else {
            cron.status.lastScheduleTime = MetaV1.Time(due)
            return
        }
        // Somebody else's Job has that name, so this run does not take place.
        guard world.get(BatchV1.Job.self, ObjectKey(namespace: cron.metadata.namespace, name: name)) == nil else {
            return
        }
        let running = jobs.filter { job in cron.status.active.contains { $0.uid == job.metadata.uid } }
        if cron.spec.concurrencyPolicy == .forbid, !running.isEmpty {
            let message = "Not starting job because prior execution is running and concurrency policy is Forbid"
            result.events.append(EventNote(object: cron, type: .normal, reason: "JobAlreadyActive", message: message))
            return
        }
        if cron.spec.concurrencyPolicy == .replace {
            result.writes += running.map { Self.delete($0, of: cron) }
            cron.status.active = []
        }
        let created = EventNote(object: cron, type: .normal, reason: "SuccessfulCreate", message: "Created job \(name)")
        let failed = EventNote(
            object: cron,
            type: .warning,
            reason: "FailedCreate",
            message: "Error creating job: ",
            suffix: .error
        )
        let job = Self.job(of: cron, name: name, due: due, offset: offset(due))
        result.writes.append(.create(job, onSuccess: created, onFailure: failed).tolerating(.alreadyExists))
        cron.status.lastScheduleTime = MetaV1.Time(due)
    }

    /// Returns the latest scheduled time up to now that has no Job yet. Earlier missed times are skipped.
    private func due(
        _ cron: BatchV1.CronJob,
        schedule: CronSchedule,
        offset: (Instant) -> Duration,
        into result: inout Reconciliation,
        now: Instant
    ) -> Instant? {
        let last = (cron.status.lastScheduleTime ?? cron.metadata.creationTimestamp).instant
        // If the clock was ahead at the last run, the schedule starts over with what is due just now.
        let start = last.happened(by: now) == last ? last : now - .seconds(60)
        guard let first = schedule.next(after: start, offset: offset) else {
            let problem = "time difference between two schedules is less than 1 second"
            let message = "invalid schedule: \(cron.spec.schedule) : \(problem)"
            result.events.append(EventNote(object: cron, type: .warning, reason: "InvalidSchedule", message: message))
            return nil
        }
        guard first <= now else {
            result.requeue(at: first)
            return nil
        }
        let second = schedule.next(after: first, offset: offset) ?? Instant(nanosecondsSinceEpoch: .max)
        let due = schedule.latest(upTo: now, first: first, period: second - first, offset: offset)
        if let next = schedule.next(after: due, offset: offset) { result.requeue(at: next) }
        let deadline = cron.spec.startingDeadlineSeconds.map { now - .seconds(Int($0)) }
        if let deadline, due <= deadline { return nil }
        if (now - max(first, deadline ?? first)) / (second - first) >= Double(Self.missedMax) {
            let message =
                "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"
            result.events.append(
                EventNote(object: cron, type: .warning, reason: "TooManyMissedTimes", message: message)
            )
        }
        return due
    }

    private func updateActive(
        _ cron: inout BatchV1.CronJob,
        jobs: [BatchV1.Job],
        into result: inout Reconciliation
    ) {
        for reference in cron.status.active {
            let job = jobs.first { $0.metadata.uid == reference.uid }
            if let end = job?.status.end {
                let message = "Saw completed job: \(reference.name), condition: \(end.type)"
                result.events.append(
                    EventNote(object: cron, type: .normal, reason: "SawCompletedJob", message: message)
                )
            } else if job == nil {
                let message = "Active job went missing: \(reference.name)"
                result.events.append(EventNote(object: cron, type: .normal, reason: "MissingJob", message: message))
            }
        }
        var active: [CoreV1.ObjectReference] = []
        for job in jobs where job.status.end == nil {
            // A Job that is being deleted may still have pods, and so stays active unless it was replaced.
            if job.metadata.isDeleting, !cron.status.active.contains(where: { $0.uid == job.metadata.uid }) { continue }
            if Self.isScheduled(job, by: cron) {
                active.append(CoreV1.ObjectReference(to: job.underlying))
            } else {
                let message = "Saw a job that the controller did not create or forgot: \(job.metadata.name)"
                result.events.append(EventNote(object: cron, type: .warning, reason: "UnexpectedJob", message: message))
            }
        }
        cron.status.active = active
        let ends = jobs.filter { $0.status.end?.type == .complete }.compactMap(\.status.completionTime)
        if let last = ends.max(by: { $0.instant < $1.instant }),
            last.instant > (cron.status.lastSuccessfulTime?.instant ?? Instant(nanosecondsSinceEpoch: 0))
        {
            cron.status.lastSuccessfulTime = last
        }
    }

    /// True if the schedule started the Job. One that was started by hand does not count for the concurrency policy.
    private static func isScheduled(_ job: BatchV1.Job, by cron: BatchV1.CronJob) -> Bool {
        if cron.status.active.contains(where: { $0.uid == job.metadata.uid }) { return true }
        guard let due = TimeText.decode(job.metadata.annotations[Self.scheduledAnnotation] ?? "") else { return false }
        return job.metadata.name == Self.jobName(of: cron, dueSeconds: due.seconds)
    }

    private static func jobName(of cron: BatchV1.CronJob, dueSeconds: Int64) -> String {
        "\(cron.metadata.name)-\(dueSeconds / 60)"
    }

    /// Deletes the finished Jobs beyond the history limits.
    private func cleanUp(_ cron: BatchV1.CronJob, _ jobs: [BatchV1.Job]) -> [Write] {
        let limits: [(BatchV1.JobConditionType, Int32)] = [
            (.complete, cron.spec.successfulJobsHistoryLimit ?? 3), (.failed, cron.spec.failedJobsHistoryLimit ?? 1),
        ]
        return limits.flatMap { (type: BatchV1.JobConditionType, limit: Int32) -> [Write] in
            let ended = jobs.filter { $0.status.end?.type == type && !$0.metadata.isDeleting }
                .sorted { (Self.start(of: $0), $0.metadata.name) < (Self.start(of: $1), $1.metadata.name) }
            return ended.prefix(max(0, ended.count - Int(limit))).map { Self.delete($0, of: cron) }
        }
    }

    /// As in Kubernetes, a Job that has never started counts as the newest.
    private static func start(of job: BatchV1.Job) -> Instant {
        job.status.startTime?.instant ?? Instant(nanosecondsSinceEpoch: .max)
    }

    private static func delete(_ job: BatchV1.Job, of cron: BatchV1.CronJob) -> Write {
        let message = "Deleted job \(job.metadata.name)"
        let event = EventNote(object: cron, type: .normal, reason: "SuccessfulDelete", message: message)
        return .delete(job, propagation: .background, onSuccess: event)
    }

    private static func job(
        of cron: BatchV1.CronJob,
        name: String,
        due: Instant,
        offset: Duration
    ) -> BatchV1.Job {
        BatchV1.Job {
            $0.metadata = MetaV1.ObjectMeta {
                $0.name = name
                $0.namespace = cron.metadata.namespace
                $0.labels = cron.spec.jobTemplate.metadata.labels
                $0.annotations = cron.spec.jobTemplate.metadata.annotations
                $0.annotations[Self.scheduledAnnotation] = Self.text(due, offset: offset)
                $0.ownerReferences = [MetaV1.OwnerReference(controller: cron)]
            }
            $0.spec = cron.spec.jobTemplate.spec
        }
    }

    /// A moment as the clocks of a zone show it: `2025-01-31T06:00:00+01:00`.
    private static func text(_ moment: Instant, offset: Duration) -> String {
        let seconds = offset.components.seconds
        let text = TimeText.encode(seconds: moment.secondsSinceEpoch + seconds)
        guard seconds != 0 else { return text }
        let (hours, minutes) = (abs(seconds) / 60).quotientAndRemainder(dividingBy: 60)
        let digits = [hours, minutes].map { $0 < 10 ? "0\($0)" : "\($0)" }
        return "\(text.dropLast())\(seconds < 0 ? "-" : "+")\(digits.joined(separator: ":"))"
    }

    /// A time zone's UTC offset as a function of time; nil for unknown zones. Schedules without a zone are in UTC.
    private static func offset(_ name: String?) -> ((Instant) -> Duration)? {
        guard let name else { return { _ in .zero } }
        guard let zone = TimeZoneRules.named(name) else { return nil }
        return { .seconds(zone.offset(at: $0.secondsSinceEpoch)) }
    }
}
