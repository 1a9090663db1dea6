internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addBatch(_ rows: inout Registration) {
        rows.add(
            BatchV1.Job.self,
            columns: [
                .objectName(), "Status", "Completions", "Duration", "Age", .wide("Containers"), .wide("Images"),
                .wide("Selector"),
            ]
        ) { job, name, age in
            let containers = job.spec.template.spec.containers
            return [
                name, .string(Self.status(of: job)), .string(Self.completions(of: job)),
                Self.duration(of: job), age, CellText.names(containers), CellText.images(containers),
                .string(CellText.selector(job.spec.selector)),
            ]
        }
        rows.add(
            BatchV1.CronJob.self,
            columns: [
                .objectName(), "Schedule", "Timezone", .boolean("Suspend"), .integer("Active"), "Last Schedule", "Age",
                .wide("Containers"), .wide("Images"), .wide("Selector"),
            ]
        ) { job, name, age in
            let template = job.spec.jobTemplate.spec
            let containers = template.template.spec.containers
            let last = job.status.lastScheduleTime.map { JSONValue.age(of: $0) }
            return [
                name, .string(job.spec.schedule), .string(CellText.orNone(job.spec.timeZone)),
                .string(CellText.bool(job.spec.suspend)), .count(job.status.active.count),
                last ?? .string(CellText.none), age, CellText.names(containers), CellText.images(containers),
                .string(CellText.selector(template.selector)),
            ]
        }
    }

    private static func status(of job: BatchV1.Job) -> String {
        for type in [BatchV1.JobConditionType.complete, .failed, .suspended, .failureTarget, .successCriteriaMet]
        where job.status.conditions.contains(where: { $0.type == type && $0.status == .true }) {
            return type.rawValue
        }
        return job.metadata.deletionTimestamp == nil ? "Running" : "Terminating"
    }

    private static func completions(of job: BatchV1.Job) -> String {
        if let completions = job.spec.completions { return "\(job.status.succeeded)/\(completions)" }
        let parallelism = job.spec.parallelism ?? 0
        return parallelism > 1 ? "\(job.status.succeeded)/1 of \(parallelism)" : "\(job.status.succeeded)/1"
    }

    private static func duration(of job: BatchV1.Job) -> JSONValue {
        guard let start = job.status.startTime else { return "" }
        guard let end = job.status.completionTime else { return .age(since: start.instant) }
        return .string(HumanDuration.text(end.instant - start.instant))
    }
}
