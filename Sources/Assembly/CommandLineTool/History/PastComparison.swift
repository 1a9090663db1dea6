internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Finds the objects that differ between a moment in the history and now, for `mctl diff --since`.
struct PastComparison {
    /// The resources that follow from others, and change all the time.
    private static let derived: Set = ["events", "events.events.k8s.io", "endpoints", "leases.coordination.k8s.io"]

    let session: Session
    /// Without arguments it stands for all objects that no controller has made.
    let selection: ObjectSelection

    /// Returns the essence of each object then and now; null stands for none.
    func versions(since moment: Moment) async throws -> [ObjectComparison.Versions] {
        let revision = try await self.session.revision(at: moment, isStart: true)
        var (selection, failures) = (self.selection, [any Error]())
        let isSurvey = selection.arguments.isEmpty && !selection.hasFiles
        if isSurvey { selection.arguments = [try await self.types().joined(separator: ",")] }
        var (versions, unread) = ([ObjectComparison.Versions](), [String]())
        for query in try await selection.queries(self.session, failures: &failures) {
            do {
                versions += try await self.versions(query, since: revision).filter { version in
                    !isSurvey
                        || !version.object.json.list("metadata.ownerReferences").contains { $0["controller"] == true }
                }
            } catch let error as StatusError where isSurvey && (error.isForbidden || error.reason == .badRequest) {
                unread.append(query.resource.plural)
            }
        }
        try failures.throwAll()
        if !unread.isEmpty {
            self.session.terminal.writeError("Warning: could not compare \(unread.joined(separator: ", "))\n")
        }
        return versions
    }

    private func types() async throws -> [String] {
        let isClusterWide = self.selection.selectors?.allNamespaces == true
        return try await self.session.discover().preferred
            .filter { $0.verbs.contains("watch") && ($0.isNamespaced || isClusterWide) }
            .map(\.groupResource.description).filter { !Self.derived.contains($0) }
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
        if found.isEmpty, let name = query.request.name {
            throw StatusError.notFound(query.resource.groupResource, name)
        }
        return found.values.filter { $0.sides[0] != $0.sides[1] }
    }
}
