internal import APIRules
internal import ClientSession
internal import KubernetesAPI

/// `kubectl describe job`.
struct JobDescription {
    var job: BatchV1.Job

    private static let indexesMax = 50

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.job.metadata
        let spec = self.job.spec
        let status = self.job.status
        out.line(0, "Name:", metadata.name)
        out.line(0, "Namespace:", metadata.namespace)
        out.line(0, "Selector:", spec.selector?.selectorText ?? "")
        out.pairs("Labels:", metadata.labels)
        out.annotations(metadata.annotations)
        if let owner = Describing.owner(metadata) { out.line(0, "Controlled By:", owner) }
        if let count = spec.parallelism { out.line(0, "Parallelism:", String(count)) }
        out.line(0, "Completions:", Describing.orUnset(spec.completions))
        if let mode = spec.completionMode { out.line(0, "Completion Mode:", mode.rawValue) }
        if let isSuspended = spec.suspend { out.line(0, "Suspend:", String(isSuspended)) }
        if let limit = spec.backoffLimit { out.line(0, "Backoff Limit:", String(limit)) }
        if let seconds = spec.ttlSecondsAfterFinished { out.line(0, "TTL Seconds After Finished:", String(seconds)) }
        if let start = status.startTime { out.line(0, "Start Time:", Describing.date(start)) }
        if let end = status.completionTime {
            out.line(0, "Completed At:", Describing.date(end))
            if let start = status.startTime {
                out.line(0, "Duration:", HumanDuration.text(.seconds(end.seconds - start.seconds)))
            }
        }
        if let seconds = spec.activeDeadlineSeconds { out.line(0, "Active Deadline Seconds:", "\(seconds)s") }
        let ready = status.ready.map { " (\($0) Ready)" } ?? ""
        let ended = "\(status.succeeded) Succeeded / \(status.failed) Failed"
        out.line(0, "Pods Statuses:", "\(status.active) Active\(ready) / \(ended)")
        if spec.completionMode == .indexed {
            out.line(0, "Completed Indexes:", Self.shortened(status.completedIndexes))
        }
        out.template(spec.template)
        out.events(events)
        return out.formatted
    }

    /// The indexes, cut off at a comma when there are many.
    private static func shortened(_ indexes: String) -> String {
        guard !indexes.isEmpty else { return "<none>" }
        let rest = indexes.dropFirst(Self.indexesMax)
        guard let comma = rest.firstIndex(of: ",") else { return indexes }
        return indexes[...comma] + "..."
    }
}
