internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Creates deleted objects again, together with what their deletion has taken along.
struct ObjectRestorer {
    /// The former versions of the objects that differ now.
    private struct Differences {
        var gone: [Manifest] = []
        /// The objects that are gone, and that their controllers will make again.
        var leftToControllers: [Manifest] = []
        var changed: [Manifest] = []
        /// The PVCs and StatefulSets that are gone, and that the history has dropped.
        var dropped: [Manifest] = []

        var droppedClaims: [Manifest] { self.dropped.filter(\.isClaim) }
    }

    /// The objects that a comparison covers.
    private struct Scope {
        /// Nil for the whole cluster.
        var namespace: String?
        /// True if it also covers the objects that were made after the revision, and have been deleted since.
        var includesLaterOnes = false
    }

    var writer: any UndoWriter
    /// A revision at which the objects existed.
    let revision: Int64
    /// The PVCs that could not be created. A workload might make empty ones in their place.
    private var missingClaims: [Manifest] = []
    /// The PVCs that cannot be created, because the history has dropped them.
    private var droppedClaims: [Manifest] = []
    /// The PVCs that have been tried, also in a dry run.
    private var triedClaims: Set<ObjectKey> = []
    /// For each namespace, the revisions at which it is known to have had its present tenant.
    private var checkedRevisions: [String?: Set<Int64>] = [:]

    init(writer: any UndoWriter, revision: Int64) {
        self.writer = writer
        self.revision = revision
    }

    /// Returns the command that brings back all that is still missing in a namespace.
    static func command(finishing namespace: String, at revision: Int64) -> String {
        "`\(ClientProgram.name) undo --deleted --to \(revision) -n \(namespace)`"
    }

    /// Returns the deleted PVCs that a StatefulSet or a HelmChart needs back; none for other kinds.
    /// - Parameter live: the version that the object replaces; nil if there is none.
    /// - Throws: `CommandError` if the history has dropped one of them.
    func deletedClaims(of object: Manifest, replacing live: Manifest?) async throws -> [Manifest] {
        if live == nil, let release = ChartRelease(of: object) {
            let scope = Scope(namespace: release.namespace, includesLaterOnes: true)
            // A comparison of all types would only warn of PVCs that cannot be read.
            if let claim = try await self.compare(["persistentvolumeclaims"], in: scope).droppedClaims.first {
                throw Self.failure(of: object, lacking: claim, "and then undo \(object.title)")
            }
            let objects = try await self.compare([], in: scope)
            let claims = try await release.claims(among: objects.gone, dropped: objects.dropped, self.writer.session)
            return claims.filter { !self.triedClaims.contains($0.key) }
        }
        guard let replicas = AddedReplicas(object, replacing: live) else { return [] }
        try await replicas.checkNoClaimIsAboutToGo(self.writer.session)
        let scope = Scope(namespace: object.namespace, includesLaterOnes: true)
        let claims = try await self.compare(["persistentvolumeclaims"], in: scope)
        if let claim = claims.droppedClaims.first(where: { replicas.includes($0) }) {
            throw Self.failure(of: object, lacking: claim, "and then undo \(object.title)")
        }
        return claims.gone.filter { replicas.includes($0) && !self.triedClaims.contains($0.key) }
    }

    /// Brings back those PVCs.
    mutating func recreateClaims(of object: Manifest, replacing live: Manifest?) async throws {
        let claims = try await self.deletedClaims(of: object, replacing: live)
        var failures = [any Error]()
        await failures.collect { try await self.create(claims) }
        guard !failures.isEmpty else { return }
        failures.append(CommandError("\(object.title) was not undone; see to its PVCs, and repeat the command"))
        try failures.throwAll()
    }

    /// Brings back an object: a namespace with its contents, and a Service with the Endpoints that somebody wrote.
    /// - Parameter note: the end of the line that reports it.
    mutating func recreate(_ object: Manifest, note: String) async throws {
        try await self.create(object, note: note)
        try await self.create(self.handwrittenEndpoints(of: [object], in: Scope(namespace: object.namespace)))
        guard object.resource.objectPrefix == "namespace" else { return }
        let dryRun = self.writer.dryRun
        defer { self.writer.dryRun = dryRun }
        // The server cannot try objects out in a namespace that does not exist.
        if dryRun == .server { self.writer.dryRun = .client }
        let scope = Scope(namespace: object.name)
        let contents = try await self.compare([], in: scope)
        let endpoints = try await self.handwrittenEndpoints(of: contents.gone, in: scope)
        self.warnOfSecrets(in: contents.leftToControllers)
        self.droppedClaims += contents.droppedClaims
        try await self.create(contents.gone + endpoints + contents.changed.filter(Self.isDefaultAccount))
    }

    /// Brings back all objects of some types, or of any, and names those that only differ.
    mutating func recreateAll(_ types: [String], isClusterWide: Bool) async throws {
        let session = self.writer.session
        let terminal = session.terminal
        let scope = Scope(namespace: isClusterWide ? nil : session.namespace, includesLaterOnes: true)
        var objects = try await self.compare(types, in: scope)
        if types.isEmpty {
            let present = try? await session.client.list(CoreV1.Service.self, namespace: scope.namespace).items
            objects.gone += try await self.handwrittenEndpoints(of: objects.gone, and: present ?? [], in: scope)
        }
        if objects.gone.isEmpty {
            terminal.writeError("None of the objects that were deleted since revision \(self.revision) is missing.\n")
        }
        for title in objects.changed.map(\.title).sorted() {
            terminal.writeError("Warning: \(TerminalText.clean(title)) has changed since, and stays as it is\n")
        }
        self.warnOfSecrets(in: objects.leftToControllers)
        self.droppedClaims += objects.droppedClaims
        var failures = [any Error]()
        await failures.collect { try await self.create(objects.gone) }
        for claim in objects.changed where claim.isClaim {
            let revision = self.revision(of: claim)
            await failures.collect { try await ClaimRecovery.checkHasNoSuccessor(claim, at: revision, session) }
        }
        try failures.throwAll()
    }

    private func compare(_ types: [String], in scope: Scope) async throws -> Differences {
        var session = self.writer.session
        session.chosenNamespace = scope.namespace
        let selectors = ObjectSelection.Selectors(allNamespaces: scope.namespace == nil)
        let selection = ObjectSelection(arguments: types, selectors: selectors, listsByDefault: true)
        let comparison = PastComparison(
            session: session,
            selection: selection,
            includesAll: true,
            includesLaterOnes: scope.includesLaterOnes
        )
        let outcome = try await comparison.outcome(since: self.revision)
        var differences = Differences(dropped: outcome.dropped)
        for (object, sides) in outcome.versions where sides[0] != .null {
            // A PVC may have been in use for long after somebody asked for its deletion.
            guard !object.isBeingDeleted || object.isClaim else { continue }
            switch (isGone: sides[1] == .null, isMade: object.isMadeByController) {
            case (isGone: true, isMade: true): differences.leftToControllers.append(object)
            case (isGone: true, isMade: false): if !object.isReclaimed { differences.gone.append(object) }
            case (isGone: false, isMade: false): differences.changed.append(object)
            case (isGone: false, isMade: true): break
            }
        }
        return differences
    }

    /// Returns the deleted Endpoints of the Services that have no selector, since no controller makes those. A
    /// comparison of all types leaves theirs out, for which the server would warn that it is deprecated.
    /// - Parameters:
    ///   - deleted: objects of any kind.
    ///   - present: Services that still exist.
    private func handwrittenEndpoints(of deleted: [Manifest], and present: [CoreV1.Service] = [], in scope: Scope)
        async throws -> [Manifest]
    {
        let gone = deleted.filter { $0.resource.objectPrefix == "service" }.map { CoreV1.Service(viewing: $0.json) }
        var keys = Set((gone + present).filter { $0.spec.selector.isEmpty && $0.spec.type != .externalName }.map(\.key))
        // The API server writes those of its own Service.
        keys.remove(ObjectKey(namespace: "default", name: "kubernetes"))
        guard !keys.isEmpty else { return [] }
        let endpoints = try await self.compare(["endpoints"], in: scope)
        return endpoints.gone.filter { keys.contains($0.key) }
    }

    private func warnOfSecrets(in objects: [Manifest]) {
        for secret in objects where secret.resource.isSecret {
            guard let owner = secret.controllerTitle else { continue }
            let warning = "\(secret.title) is left to \(owner), which may make it with other values"
            self.writer.session.terminal.writeError("Warning: \(warning)\n")
        }
    }

    /// Returns a revision at which an object existed. That is a later one if the object was made later.
    private func revision(of object: Manifest) -> Int64 {
        max(self.revision, Int64(object.metadata.resourceVersion) ?? 0)
    }

    private mutating func checkTenant(of object: Manifest, at revision: Int64) async throws {
        guard self.checkedRevisions[object.namespace]?.contains(revision) != true else { return }
        try await self.writer.session.checkTenant(of: object, at: revision)
        self.checkedRevisions[object.namespace, default: []].insert(revision)
    }

    private mutating func create(_ objects: [Manifest]) async throws {
        var failures = [any Error]()
        for object in objects.sorted(by: { (Recreation.rank(of: $0), $0.title) < (Recreation.rank(of: $1), $1.title) })
        {
            await failures.collect { try await self.create(object) }
        }
        try failures.throwAll()
    }

    /// - Parameter note: the end of the line that reports it; by default, its revision.
    private mutating func create(_ object: Manifest, note: String? = nil) async throws {
        let session = self.writer.session
        let revision = self.revision(of: object)
        let note = note ?? " as of revision \(revision)"
        let namespace = ChartRelease(of: object)?.namespace ?? object.namespace
        if Recreation.mayMakePods(object), let claim = self.missingClaims.first(where: { $0.namespace == namespace }) {
            let command = Self.command(finishing: claim.namespace ?? "", at: self.revision)
            throw CommandError("\(object.title) is left out until \(claim.title) can come back; then run \(command)")
        }
        // There is no telling which PVCs an operator makes for a custom resource.
        if object.resource.schema == nil,
            let claim = self.droppedClaims.first(where: { $0.namespace == object.namespace })
        {
            throw Self.failure(of: object, lacking: claim, "if it is needed, and then undo \(object.title) by its name")
        }
        if object.isClaim { self.triedClaims.insert(object.key) }
        let recreation: Recreation
        let made: Manifest
        do {
            try await self.checkTenant(of: object, at: revision)
            try await self.recreateClaims(of: object, replacing: nil)
            recreation = try await Recreation(object, at: revision, session)
            made = try await self.send(recreation.object, asOf: revision)
        } catch {
            if object.isClaim { self.missingClaims.append(object) }
            throw error
        }
        // Whether a controller has made it again by now is a matter of chance.
        if !Self.isDefaultAccount(object) { try self.writer.report(made, "created again\(note)") }
        for warning in recreation.warnings { session.terminal.writeError("Warning: \(warning)\n") }
        if self.writer.dryRun == .off { try await recreation.claim?.bind(made, session) }
    }

    private func send(_ object: Manifest, asOf revision: Int64) async throws -> Manifest {
        let query = [("undoes", "\(revision.plus(1))")]
        do {
            return try await self.writer.send(.create, object, query: query)
        } catch let error as StatusError where error.isAlreadyExists && Self.isDefaultAccount(object) {
            return try await self.writer.send(.update, object, query: query)
        } catch let error as StatusError where error.isNotFound && error.message.hasPrefix("namespaces ") {
            let namespace = "namespace/\(object.namespace ?? "")"
            throw CommandError(
                "\(object.title) needs its namespace; first run `\(ClientProgram.name) undo \(namespace)`"
            )
        }
    }

    private static func failure(of object: Manifest, lacking claim: Manifest, _ ending: String) -> CommandError {
        let title = TerminalText.clean(claim.title)
        return CommandError(
            "\(object.title) was not undone, since the history has dropped \(title), which might be made anew, "
                + "and empty. Bring that back with `\(ClientProgram.name) undo \(title) -n \(claim.namespace ?? "")` "
                + "or `martlet volume revive`, or create it yourself, \(ending)"
        )
    }

    /// Every new namespace gets this account, but without the pull Secrets that the former one may have had.
    private static func isDefaultAccount(_ object: Manifest) -> Bool { object.title == "serviceaccount/default" }
}
