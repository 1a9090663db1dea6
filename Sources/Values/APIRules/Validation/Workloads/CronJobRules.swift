internal import KubernetesAPI
internal import Wire

/// Validation of CronJobs.
enum CronJobRules {
    /// The maximum name length. The names of its Jobs are 11 characters longer.
    private static let nameMax = 52

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(BatchV1.CronJob.self) { job in Self.errors(job.spec, "spec") }
        table.onCreate(BatchV1.CronJob.self) { job in
            var errors = Self.zoneErrors(job.spec, mayStandInSchedule: false)
            if job.metadata.name.utf8.count > Self.nameMax {
                let detail = "must be no more than \(Self.nameMax) characters"
                errors.append(.invalid("metadata.name", job.metadata.name, detail))
            }
            return errors
        }
        table.onUpdate(BatchV1.CronJob.self) { job, old in
            // A time zone that was valid before is not checked again.
            var spec = job.spec
            if spec.timeZone == old.spec.timeZone, !old.spec.schedule.contains("TZ") { spec.timeZone = nil }
            return Self.zoneErrors(spec, mayStandInSchedule: old.spec.schedule.contains("TZ"))
        }
    }

    private static func errors(_ spec: BatchV1.CronJobSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let schedule = path.child("schedule")
        if spec.schedule.isEmpty {
            errors += Check.missing(schedule)
        } else if let detail = CronSchedule.problem(in: spec.schedule) {
            errors.append(.invalid(schedule, spec.schedule, detail))
        }
        errors += Check.nonNegative(spec.startingDeadlineSeconds, path.child("startingDeadlineSeconds"))
        let policies: [BatchV1.ConcurrencyPolicy] = [.allow, .forbid, .replace]
        errors += Check.oneOf(spec.concurrencyPolicy, supported: policies, at: path.child("concurrencyPolicy"))
        let template = path.child("jobTemplate.spec")
        errors += JobRules.errors(spec.jobTemplate.spec, template)
        if let selector = spec.jobTemplate.spec.selector {
            let value = BadValue.message(selector)
            errors.append(.invalid(template.child("selector"), value, "`selector` will be auto-generated"))
        }
        if spec.jobTemplate.spec.manualSelector == true {
            errors.append(.notSupported(template.child("manualSelector"), .bool(true), ["nil", "false"]))
        }
        errors += Check.nonNegative(spec.successfulJobsHistoryLimit, path.child("successfulJobsHistoryLimit"))
        errors += Check.nonNegative(spec.failedJobsHistoryLimit, path.child("failedJobsHistoryLimit"))
        return errors
    }

    /// Validates the time zone. Older schedules contain it themselves, as they predate the `timeZone` field.
    private static func zoneErrors(_ spec: BatchV1.CronJobSpec, mayStandInSchedule: Bool) -> [FieldError] {
        var errors: [FieldError] = []
        if spec.schedule.contains("TZ") {
            let detail =
                mayStandInSchedule
                ? "cannot use both timeZone field and TZ or CRON_TZ in schedule"
                : "cannot use TZ or CRON_TZ in schedule, use timeZone field instead"
            if !mayStandInSchedule || spec.timeZone != nil {
                errors.append(.invalid("spec.schedule", spec.schedule, detail))
            }
        }
        guard let zone = spec.timeZone, let detail = CronSchedule.problem(withZone: zone) else { return errors }
        return errors + [.invalid("spec.timeZone", zone, detail)]
    }
}
