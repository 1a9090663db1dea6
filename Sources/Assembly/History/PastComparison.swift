package import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Finds the objects that differ between a moment in the history and now.
struct PastComparison {
    /// The findings of a comparison.
    struct Outcome {
        /// The essence of each object then and now; null stands for none. The object is that of then, if any.
        var versions: [Manifest.Versions] = []
        /// With `includesAll`, the PVCs and StatefulSets that are gone, and that the history has dropped. Only their
        /// names are known.
        var dropped: [Manifest] = []
    }

    let session: Session
    /// Without arguments it stands for all objects that no controller has made.
    let selection: ObjectSelection
    /// True if a selection without arguments also stands for the objects that controllers have made.
    var includesAll = false
    /// True if an object that was made later and has been deleted counts as one of then, as it was at its deletion.
    var includesLaterOnes = false

    /// Leaves out the objects whose versions of then the history has dropped. The server has warned of those.
    func outcome(since revision: Int64) async throws -> Outcome {
        var selection = self.selection
        var failures = [any Error]()
        var outcome = Outcome()
        var defaults = try await DefaultSelection(&selection, self.session)
        for query in try await selection.queries(self.session, failures: &failures) {
            do {
                let part = try await self.outcome(query, since: revision)
                outcome.versions += part.versions.filter { self.includesAll || defaults?.includes($0.object) != false }
                outcome.dropped += part.dropped
            } catch {
                guard defaults?.skip(query, after: error) == true else { throw error }
            }
        }
        try failures.throwAll()
        try defaults?.finish()
        return outcome
    }

    private func outcome(_ query: ObjectSelection.Query, since revision: Int64) async throws -> Outcome {
        var found: [ObjectKey: Manifest.Versions] = [:]
        for (side, query) in [query.at(revision), query].enumerated() {
            guard let answer = try await self.session.find(query.request) else { continue }
            for json in query.resource.objects(in: answer) {
                let object = Manifest(resource: query.resource, json: json)
                found[object.key, default: (object, [.null, .null])].sides[side] = object.essence
            }
        }
        var later: [Manifest] = []
        // A pod or a Job that came and went, such as a chart's hook, has done its work.
        if self.includesLaterOnes, !["pod", "job.batch"].contains(query.resource.objectPrefix) {
            let deletions = try await self.session.changes(query, since: revision, count: .max, where: \.isDeletion)
            later = deletions.compactMap(\.previous)
        }
        // An object only seems to be new if the history has dropped its version of then.
        var dropped: Set<ObjectKey> = []
        if query.request.name == nil, !later.isEmpty || found.values.contains(where: { $0.sides[0] == .null }) {
            dropped = Set(try await self.session.droppedObjects(query, since: revision, until: revision))
        }
        for object in later where !dropped.contains(object.key) && found[object.key]?.sides[0] ?? .null == .null {
            found[object.key] = (object, [object.essence, found[object.key]?.sides[1] ?? .null])
        }
        if found.isEmpty, let name = query.request.name {
            throw StatusError.notFound(query.resource.groupResource, name)
        }
        let known = found.values.filter { $0.sides[0] != .null || !dropped.contains($0.object.key) }
        return Outcome(
            versions: known.filter { $0.sides[0] != $0.sides[1] },
            dropped: try await self.dropped(query, since: revision).filter { found[$0.key] == nil }
        )
    }

    private func dropped(_ query: ObjectSelection.Query, since revision: Int64) async throws -> [Manifest] {
        let concernsData = query.resource.objectPrefix == "persistentvolumeclaim" || query.resource.isStatefulSet
        guard self.includesAll, query.request.name == nil, concernsData else { return [] }
        let until = self.includesLaterOnes ? .max : revision
        return try await self.session.droppedObjects(query, since: revision, until: until).map { key in
            let metadata: JSONValue = ["name": .string(key.name), "namespace": .string(key.namespace)]
            return Manifest(resource: query.resource, json: ["metadata": metadata])
        }
    }
}

extension Session {
    /// Returns the selected objects that differ between a revision and now, each with its essence of then and of now.
    package func versions(of selection: ObjectSelection, changedSince revision: Int64) async throws -> [Manifest
        .Versions]
    {
        try await PastComparison(session: self, selection: selection).outcome(since: revision).versions
    }
}
