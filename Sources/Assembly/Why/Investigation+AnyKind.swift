internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

// The rules that hold for all kinds: conditions, phases and Warning events.
extension Investigation {
    /// The time in seconds for which a warning counts after it was last repeated.
    private static let warningLifetime: Int64 = 600
    /// The time in seconds that a controller gets to notice a change.
    static let reactionTime: Int64 = 30

    /// Returns the cause of a kind without rules of its own, by its status and the workloads that it owns.
    func anyKind(_ object: Manifest) async -> Cause? {
        let causes = await object.resource.schema == nil ? self.causes(of: self.workloads(of: object)) : []
        if let failing = object.failingCondition {
            let message = "its condition \(failing.type) is \(failing.status)"
            return Cause(
                object,
                .notReady,
                message: message,
                details: [failing.message.nonEmpty ?? failing.reason],
                causes: causes
            )
        }
        let status = object.json["status"]
        for field in ["phase", "state"] {
            let value = status?[field]?.string ?? ""
            guard ["fail", "error", "degraded", "invalid"].contains(where: value.lowercased().contains) else {
                continue
            }
            let details = ["message", "reason"].compactMap { status?[$0]?.string }
            return Cause(object, .notReady, message: "its \(field) is \(value)", details: details, causes: causes)
        }
        return Self.chain(object, .unwell, message: "some of its workloads are unwell", to: causes)
            ?? self.neglect(of: object)
    }

    private func workloads(of owner: Manifest) async -> [Manifest] {
        func owned<Workload: BuiltInObject>(_ type: Workload.Type) async -> [Manifest] {
            await self.evidence.dependents(type, of: owner).map { Manifest($0) }
        }
        return await owned(AppsV1.Deployment.self) + owned(AppsV1.StatefulSet.self) + owned(AppsV1.DaemonSet.self)
            + owned(BatchV1.Job.self)
    }

    /// Returns the cause if the controller of a custom resource has not acted on it.
    private func neglect(of object: Manifest) -> Cause? {
        guard object.resource.schema == nil, object.resource.hasStatusSubresource,
            object.lastWriteSeconds < self.evidence.now - Self.reactionTime
        else { return nil }
        let advice = "check that its controller runs, and watches this namespace"
        let seen = object.asDeployment.status.observedGeneration
        if seen > 0, seen < object.metadata.generation {
            return Cause(object, .notObserved, message: "no controller has acted on its last change; \(advice)")
        }
        // Some controllers never write a status, so a scan would always report them.
        guard self.isThorough, object.json["status"]?.object?.isEmpty != false else { return nil }
        return Cause(object, .notObserved, message: "no controller has written its status; \(advice)")
    }

    /// Returns the cause if an object that seems well still gets warnings. Only those after its last change and its
    /// last Normal event count. Built-in controllers retry, so their warnings must have been repeated.
    /// - Parameter since: the time at which it became ready, in seconds since the epoch.
    func lastingWarning(about object: some NamedObject, since: Int64) async -> Cause? {
        let events = await self.evidence.events(about: object)
        guard !events.isEmpty else { return nil }
        let lastGood = max(since, events.last { $0.type != "Warning" }?.lastSeenSeconds ?? 0)
        let earliest = max(lastGood.plus(1), object.lastWriteSeconds, self.evidence.now - Self.warningLifetime)
        let isRetried = object.resource.schema != nil && object.resource.kind != "ConfigMap"
        let warnings = events.filter {
            $0.lastSeenSeconds >= earliest && ($0.occurrences > 1 || !isRetried) && $0.reason != "CannotSleep"
        }
        guard let last = warnings.last else { return nil }
        let message = "there are warnings about it, the last one \(self.evidence.age(of: last.lastSeenSeconds))"
        return Cause(
            object,
            .warned,
            message: message,
            details: warnings.suffix(3).map { "\($0.reason): \($0.message)" }
        )
    }

    /// Returns the admission that no rule explains a symptom, with the object's last events.
    func unknown(_ object: some NamedObject, symptom: String, details: [String] = []) async -> Cause {
        let events = await self.evidence.events(about: object).suffix(3)
        let quotes = events.map { "\(self.evidence.age(of: $0.lastSeenSeconds)): \($0.reason): \($0.message)" }
        return Cause(object, .unknown, message: "\(symptom), and the cause is unknown", details: details + quotes)
    }
}

extension Manifest {
    private static let goodConditions = [
        "Ready", "Available", "Healthy", "Synced", "Reconciled", "Established", "NamesAccepted", "Accepted", "Valid",
    ]
    private static let badConditionEndings = ["Failed", "Failure", "Error", "Degraded", "Stalled", "Denied"]

    /// The condition that tells of a failure, preferably with a message. Others may be false in a healthy object.
    var failingCondition: MetaV1.Condition? {
        let failing = self.conditions.filter { condition in
            condition.status == .true
                ? Self.badConditionEndings.contains(where: condition.type.hasSuffix)
                : condition.status == .false && Self.goodConditions.contains(condition.type)
        }
        return failing.first { !$0.message.isEmpty } ?? failing.first
    }
}

extension NamedObject {
    /// The time of the last write to more than its status, in seconds since the epoch.
    var lastWriteSeconds: Int64 {
        let metadata = self.metadata
        let writes = metadata.managedFields.filter { $0.subresource != "status" }.compactMap { $0.time?.seconds }
        return writes.max() ?? metadata.creationTimestamp.seconds
    }
}
