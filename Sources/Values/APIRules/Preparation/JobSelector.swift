internal import KubernetesAPI
internal import Wire

/// The labels by which a job finds its pods, made from its uid so that no other job's pods bear them.
enum JobSelector {
    static let uidLabel = "batch.kubernetes.io/controller-uid"
    private static let nameLabel = "batch.kubernetes.io/job-name"
    /// The legacy label keys without a prefix; clients still look for them.
    private static let oldLabels = (uid: "controller-uid", name: "job-name")

    /// Labels the template and selects by the label, unless the job chose its selector by hand.
    static func generate(_ job: inout BatchV1.Job) {
        guard job.spec.manualSelector != true else { return }
        let uid = job.metadata.uid
        let labels = [
            Self.uidLabel: uid, Self.oldLabels.uid: uid, Self.nameLabel: job.metadata.name,
            Self.oldLabels.name: job.metadata.name,
        ]
        // An existing label with another value is kept. The selector then does not match, which validation reports.
        job.spec.template.metadata.labels.merge(labels) { held, _ in held }
        var selector = job.spec.selector ?? MetaV1.LabelSelector()
        if selector.matchLabels[Self.uidLabel] == nil { selector.matchLabels[Self.uidLabel] = uid }
        job.spec.selector = selector
        // A Job without labels gets those of its pod template, including the generated ones.
        if job.metadata.labels.isEmpty { job.metadata.labels = job.spec.template.metadata.labels }
    }

    /// The errors for a Job whose own labels or selector conflict with the generated ones.
    static func errors(_ job: BatchV1.Job) -> [FieldError] {
        guard job.spec.manualSelector != true, let selector = job.spec.selector else { return [] }
        var errors = Check.required(job.metadata.uid, "metadata.uid")
        let expected = [
            (Self.oldLabels.uid, job.metadata.uid), (Self.oldLabels.name, job.metadata.name),
            (Self.uidLabel, job.metadata.uid), (Self.nameLabel, job.metadata.name),
        ]
        let labels = job.spec.template.metadata.labels
        for (name, value) in expected where labels[name] != value {
            let path = FieldPath("spec.template.metadata.labels").key(name)
            let detail = "must be '\(value)'"
            errors.append(
                labels[name] == nil ? .required(path, detail) : .invalid(path, .map(labels), detail)
            )
        }
        let made = Dictionary(expected, uniquingKeysWith: { first, _ in first })
        if let query = try? LabelSelector(selector), !query.matches(made) {
            let value = BadValue.message(selector)
            errors.append(.invalid("spec.selector", value, "`selector` not auto-generated"))
        }
        return errors
    }
}
