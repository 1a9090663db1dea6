internal import ClientSession
internal import KubernetesAPI

/// `kubectl describe cronjob`.
struct CronJobDescription {
    var job: BatchV1.CronJob

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let spec = self.job.spec
        let status = self.job.status
        let made = spec.jobTemplate.spec
        func number(_ value: (some BinaryInteger)?, _ unit: String = "") -> String {
            value.map { "\($0)\(unit)" } ?? "<unset>"
        }
        out.head(self.job.metadata)
        out.line(0, "Schedule:", spec.schedule)
        out.line(0, "Concurrency Policy:", spec.concurrencyPolicy.rawValue)
        out.line(0, "Suspend:", spec.suspend.map { $0 ? "True" : "False" } ?? "<unset>")
        out.line(0, "Time Zone:", spec.timeZone ?? "<unset>")
        out.line(0, "Successful Job History Limit:", number(spec.successfulJobsHistoryLimit))
        out.line(0, "Failed Job History Limit:", number(spec.failedJobsHistoryLimit))
        out.line(0, "Starting Deadline Seconds:", number(spec.startingDeadlineSeconds, "s"))
        out.line(0, "Selector:", made.selector?.selectorText ?? "<unset>")
        out.line(0, "Parallelism:", number(made.parallelism))
        out.line(0, "Completions:", number(made.completions))
        if let seconds = made.activeDeadlineSeconds { out.line(0, "Active Deadline Seconds:", "\(seconds)s") }
        out.template(made.template)
        out.line(0, "Last Schedule Time:", status.lastScheduleTime.map(Describing.date) ?? "<unset>")
        let active = status.active.map(\.name).joined(separator: ", ")
        out.line(0, "Active Jobs:", active.isEmpty ? "<none>" : active)
        out.events(events)
        return out.formatted
    }
}
