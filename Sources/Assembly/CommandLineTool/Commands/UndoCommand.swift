internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import History
internal import KubernetesClient

/// `mctl undo TYPE/NAME`: writes an earlier version of an object again. It never deletes anything.
struct UndoCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Take back an object's last change or its deletion.",
        discussion: """
            Examples:

              mctl undo deployment/web                  Its last change; again, the one before.
              mctl undo namespace/shop                  Its deletion, with all that it held.
              mctl undo configmap/app --revision 4711   That change, if it is the last.
              mctl undo configmap/app --to 30m          All changes of 30 minutes.
              mctl undo --deleted --to 30m -n shop      All deletions in a namespace.
            """
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @Argument(help: "TYPE NAME ... or TYPE/NAME ...") var targets: [String] = []
    @Option(help: "The change to take back, which must be the object's last.") var revision: Int64?
    @Option(help: "Return to the version of \(Moment.help).") var to: String?
    @Flag(help: "With --to, bring back all objects that were deleted since then, or those of the named types.")
    var deleted = false
    @Flag(name: [.customShort("A"), .long], help: "With --deleted, look in the whole cluster.") var allNamespaces =
        false
    @Flag(help: ArgumentHelp("Print the dashboard's report of one existing object.", visibility: .hidden))
    var report = false

    func run(_ session: Session) async throws {
        if self.report { return session.terminal.write(lines: [try await self.undoChange(session).text]) }
        guard self.deleted ? self.to != nil : !self.allNamespaces else {
            throw CommandError.usage("--deleted needs --to, and --all-namespaces needs --deleted", of: "undo")
        }
        guard !self.targets.isEmpty || self.deleted else {
            throw CommandError.usage("name an object, such as deployment/web", of: "undo")
        }
        guard self.revision == nil || self.to == nil else {
            throw CommandError("--revision and --to exclude each other")
        }
        let writer = try self.writer(session, manager: Undo.manager)
        var moment: Int64?
        if let to {
            moment = try await session.revision(at: try Moment(to, flag: "--to"), isStart: self.deleted)
        } else if let revision {
            _ = try await session.revision(at: .revision(revision))
        } else {
            try await session.historyExtent()
        }
        if let moment, self.deleted {
            return try await Undo.deletions(
                of: self.targets,
                since: moment,
                isClusterWide: self.allNamespaces,
                by: writer
            )
        }
        try await Undo(revision: self.revision).run(on: self.targets, to: moment, by: writer)
    }

    /// Takes back the last change of one object that exists, for the dashboard.
    func undoChange(_ session: Session) async throws -> JSONValue {
        try await Undo(revision: self.revision).report(
            on: self.targets,
            by: self.writer(session, manager: Undo.manager)
        )
    }
}

extension ObjectWriter: UndoWriter {
    func send(_ verb: APIVerb, _ object: Manifest, query: [(name: String, value: String)]) async throws -> Manifest {
        try await self.send(verb, object, subresource: nil, query: query)
    }

    mutating func report(_ object: Manifest, _ action: String) throws {
        try self.report(object, action, isTyped: false)
    }
}
