internal import ClientSession
internal import Documents
internal import History
internal import KubernetesAPI
internal import KubernetesClient

/// Finds the write in the history that has brought a cause about. It names none rather than a doubtful one.
struct Blame {
    /// The limit on the causes of one report whose history is read.
    private static let causesMax = 20

    let evidence: Evidence
    private var remaining = Self.causesMax

    init(_ evidence: Evidence) { self.evidence = evidence }

    /// Returns chains with the changes that have caused their ends.
    mutating func adding(to chains: [Cause]) async -> [Cause] {
        var chains = chains
        for place in chains.indices where self.remaining > 0 && chains[place].change == nil {
            if chains[place].causes.isEmpty {
                self.remaining -= 1
                chains[place].change = await self.change(behind: chains[place])
            } else {
                chains[place].causes = await self.adding(to: chains[place].causes)
            }
        }
        return chains
    }

    /// Returns the cause if the history shows that an object has been deleted, and that it could come back.
    func deletion(of query: ObjectSelection.Query) async -> Cause? {
        guard let name = query.request.name else { return nil }
        let key = ObjectKey(namespace: query.request.namespace ?? "", name: name)
        guard let last = await self.evidence.history(of: query.resource, key).last, last.object == nil,
            let object = last.previous, !object.isMadeByController, !object.isReclaimed
        else { return nil }
        let culprit = Cause.Culprit(
            type: query.resource.groupResource.description,
            name: name,
            namespace: object.namespace
        )
        var cause = Cause(object, .deleted, message: "it has been deleted")
        cause.change = await self.loss(of: culprit)
        return cause.change == nil ? nil : cause
    }

    private func change(behind cause: Cause) async -> Cause.Change? {
        if let culprit = cause.culprit, let change = await self.loss(of: culprit) { return change }
        let fields = cause.reason.suspectFields
        guard !fields.isEmpty else { return nil }
        let object = await self.evidence.workload(of: cause.subject)
        let history = await self.evidence.history(of: object.resource, object.key).filter {
            $0.subject.uid == object.uid
        }
        var candidates = Self.lasting(in: history, touching: fields).map { (change: $0, history: history) }
        if cause.reason.isFailureOfProgram, let pod = cause.subject as? CoreV1.Pod {
            candidates += await self.changesToData(of: pod)
        }
        let health = HealthRecord(kind: object.resource.kind, writes: history, now: self.evidence.now)
        let guilty = candidates.filter { health?.isEnded(by: $0.change) ?? true }
        guard let latest = guilty.max(by: { $0.change.revision < $1.change.revision }) else { return nil }
        if latest.change.subject.uid != object.uid, await !self.isOfPresentTenant(latest.change) { return nil }
        return self.describe(latest.change, in: latest.history)
    }

    /// Returns the changes to a pod's ConfigMaps and Secrets that it has seen.
    private func changesToData(of pod: CoreV1.Pod) async -> [(change: PastChange, history: [PastChange])] {
        func sources(_ spec: CoreV1.PodSpec) -> [(resource: ServedResource, name: String)] {
            let references = PodReferences(spec)
            return references.configMaps.map { (ServedResource(CoreV1.ConfigMap.self), $0) }
                + references.secrets.map { (ServedResource(CoreV1.Secret.self), $0) }
        }
        let mounted = sources(CoreV1.PodSpec { $0.volumes = pod.spec.volumes })
        var found: [(change: PastChange, history: [PastChange])] = []
        for (resource, name) in sources(pod.spec).prefix(Investigation.podsMax) {
            let history = await self.evidence.history(of: resource, ObjectKey(namespace: pod.key.namespace, name: name))
            let isMounted = mounted.contains { $0.resource.kind == resource.kind && $0.name == name }
            for change in Self.lasting(in: history, touching: ["data", "Data"]) {
                // A pod that is older than a change to its variables has first failed with their former values.
                guard isMounted || change.time ?? .max <= pod.metadata.creationTimestamp.seconds else { continue }
                found.append((change, history))
            }
        }
        return found
    }

    /// Returns the deletion of an object that is missing, or the removal of the key that it lacks.
    private func loss(of culprit: Cause.Culprit) async -> Cause.Change? {
        guard let resource = self.evidence.resource(named: culprit.type) else { return nil }
        let history = await self.evidence.history(
            of: resource,
            ObjectKey(namespace: culprit.namespace ?? "", name: culprit.name)
        )
        let loss = history.last { change in
            guard let key = culprit.key else { return change.isDeletion }
            return change.previous?.json["data"]?[key] != nil && change.object?.json["data"]?[key] == nil
        }
        guard let loss, await self.isOfPresentTenant(loss) else { return nil }
        return self.describe(loss, in: history)
    }

    /// Returns the changes to some fields that have not been taken back since.
    private static func lasting(in history: [PastChange], touching fields: [String]) -> [PastChange] {
        func differ(_ old: Manifest?, _ new: Manifest?) -> Bool {
            guard let old, let new else { return false }
            let paths = Manifest.differences(from: old.essence, to: new.essence, isSecret: true)
            return paths.contains { !$0.hasPrefix("metadata.") && fields.contains(where: $0.contains) }
        }
        return history.filter {
            !$0.isReaction && differ($0.previous, $0.object) && differ($0.previous, history.last?.object)
        }
    }

    /// False for a change in an earlier namespace of the same name, and in case of doubt.
    private func isOfPresentTenant(_ change: PastChange) async -> Bool {
        guard let namespace = change.subject.namespace else { return true }
        do {
            return try await self.evidence.session.formerTenant(of: namespace, at: change.revision) == nil
        } catch {
            return false
        }
    }

    private func describe(_ change: PastChange, in history: [PastChange]) -> Cause.Change {
        let object = change.subject
        let isDeletion = change.object == nil || change.beginsDeletion
        let time = change.time.map { " " + self.evidence.age(of: $0) } ?? ""
        let tool = change.manager.map { " with \($0)" } ?? ""
        let fields = isDeletion ? nil : change.previous.flatMap { object.summary(from: $0.essence, to: object.essence) }
        let text =
            "\(change.user ?? "somebody") \(isDeletion ? "deleted" : "changed") \(object.shortTitle)\(tool)\(time)"
        let later = isDeletion ? 0 : history.count { $0.revision > change.revision && $0.isNotable && !$0.isReaction }
        let choice = later == 0 ? "--revision=\(change.revision)" : "--to=\(change.revision - 1)"
        let caution = later == 0 ? "" : ". The undo also takes back \(later) later change\(later == 1 ? "" : "s")"
        return Cause.Change(
            revision: change.revision,
            text: text + (fields.map { ": \($0)" } ?? "") + caution,
            undo: (object.namespace.map { ["-n", $0] } ?? []) + ["undo", object.shortTitle, choice]
        )
    }
}
