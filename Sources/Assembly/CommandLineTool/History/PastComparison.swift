internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Finds the objects that differ between a moment in the history and now.
struct PastComparison {
    let session: Session
    /// Without arguments it stands for all objects that no controller has made.
    let selection: ObjectSelection
    /// True if a selection without arguments also stands for the objects that controllers have made.
    var includesAll = false
    /// True if an object that was made later and has been deleted counts as one of then, as it was at its deletion.
    var includesLaterOnes = false

    /// Returns the essence of each object then and now; null stands for none. The object is that of then, if any.
    func versions(since revision: Int64) async throws -> [ObjectComparison.Versions] {
        var selection = self.selection
        var failures = [any Error]()
        var versions = [ObjectComparison.Versions]()
        var survey = try await Survey(&selection, self.session)
        for query in try await selection.queries(self.session, failures: &failures) {
            do {
                versions += try await self.versions(query, since: revision).filter {
                    self.includesAll || survey?.includes($0.object) != false
                }
            } catch {
                guard survey?.skip(query, after: error) == true else { throw error }
            }
        }
        try failures.throwAll()
        try survey?.finish()
        return versions
    }

    private func versions(_ query: ObjectSelection.Query, since revision: Int64) async throws -> [ObjectComparison
        .Versions]
    {
        var found: [ObjectKey: ObjectComparison.Versions] = [:]
        for (side, query) in [query.at(revision), query].enumerated() {
            guard let answer = try await self.session.find(query.request) else { continue }
            for json in query.resource.objects(in: answer) {
                let object = Manifest(resource: query.resource, json: json)
                found[object.key, default: (object, [.null, .null])].sides[side] = object.essence
            }
        }
        // A pod or a Job that came and went, such as a chart's hook, has done its work.
        if self.includesLaterOnes, !["pod", "job.batch"].contains(query.resource.objectPrefix) {
            let deletions = try await self.session.changes(query, since: revision, count: .max, where: \.isDeletion)
            for object in deletions.compactMap(\.previous) where found[object.key]?.sides[0] ?? .null == .null {
                found[object.key] = (object, [object.essence, found[object.key]?.sides[1] ?? .null])
            }
        }
        if found.isEmpty, let name = query.request.name {
            throw StatusError.notFound(query.resource.groupResource, name)
        }
        if query.request.name == nil { try await self.leaveOutDropped(from: &found, query, since: revision) }
        return found.values.filter { $0.sides[0] != $0.sides[1] }
    }

    /// Removes the objects that only seem to be new, because the history has dropped their versions of then. The server
    /// has warned of those.
    /// - Throws: `CommandError` if such an object is a PVC that would have to come back before its workload.
    private func leaveOutDropped(
        from found: inout [ObjectKey: ObjectComparison.Versions],
        _ query: ObjectSelection.Query,
        since revision: Int64
    ) async throws {
        let needsAll = self.includesAll && query.resource.objectPrefix == "persistentvolumeclaim"
        guard needsAll || found.values.contains(where: { $0.sides[0] == .null }) else { return }
        let until = needsAll && self.includesLaterOnes ? .max : revision
        for key in try await self.session.droppedObjects(query, since: revision, until: until) {
            guard found[key] != nil || !needsAll else {
                throw CommandError(
                    "the history has dropped the PVC \(Cause.clean(key.name)) of the namespace \(key.namespace), "
                        + "and a workload might make an empty one in its place. Undo the other objects by their names"
                )
            }
            if found[key]?.sides[0] == .null { found[key] = nil }
        }
    }
}
