internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The flags of all commands that change objects.
struct ChangeOptions: ParsableArguments {
    enum Validation: String, CaseIterable, ExpressibleByArgument {
        case strict, `true`, warn, ignore, `false`

        /// The value of the parameter `fieldValidation`.
        var directive: String { self == .warn ? "Warn" : self == .ignore || self == .false ? "Ignore" : "Strict" }
    }

    @Option(help: "Change nothing. The server checks the request, or the client only prints it.") var dryRun = DryRun
        .off
    @Option(help: "The name under which the changed fields are owned.") var fieldManager: String?
    @Option(name: .customLong("validate"), help: "Treatment of unknown and duplicate fields.") var validation:
        Validation?
}

extension DryRun: ExpressibleByArgument {
    /// The note after a report of what was done.
    var note: String { self == .off ? "" : self == .client ? " (dry run)" : " (server dry run)" }
}

/// A command that changes objects, and reports or prints each.
protocol ChangingCommand: SessionCommand {
    var changes: ChangeOptions { get }
    var printing: PrintOptions { get }
}

extension ChangingCommand {
    /// - Parameters:
    ///   - manager: the default field manager, which is kubectl's for the same command.
    ///   - isLocal: true for `--local`, under which nothing is sent.
    func writer(_ session: Session, manager: String, isLocal: Bool = false) throws -> ObjectWriter {
        guard !isLocal || self.changes.dryRun != .server else {
            throw CommandError("cannot specify --local and --dry-run=server - did you mean --dry-run=client?")
        }
        return ObjectWriter(
            session: session,
            manager: self.changes.fieldManager ?? manager,
            dryRun: self.changes.dryRun,
            validation: self.changes.validation,
            isLocal: isLocal,
            printer: try self.printing.printer()
        )
    }
}

/// Sends a command's changes, as far as `--dry-run` and `--local` allow, and reports them.
struct ObjectWriter {
    let session: Session
    var manager: String
    var dryRun: DryRun
    var validation: ChangeOptions.Validation?
    var isLocal = false
    var printer = ObjectPrinter(format: .table(isWide: false))

    var sendsNothing: Bool { self.isLocal || self.dryRun == .client }

    /// This writer, which refuses unknown fields unless `--validate` says otherwise.
    var strict: ObjectWriter {
        var writer = self
        writer.validation = self.validation ?? .strict
        return writer
    }

    /// Sends an object, or else a patch for it, and returns the result; the object itself if nothing is to be sent.
    func send(
        _ verb: APIVerb,
        _ object: Manifest,
        patch: JSONValue? = .none,
        subresource: String? = nil,
        query: [(name: String, value: String)] = []
    ) async throws -> Manifest {
        guard !self.sendsNothing else { return object }
        guard verb == .create || !object.name.isEmpty else { throw CommandError("resource name may not be empty") }
        var request = object.request(verb)
        var result = object
        request.subresource = subresource
        request.query = (self.dryRun == .server ? [("dryRun", "All")] : []) + [("fieldManager", self.manager)] + query
        if let validation = self.validation { request.query.append(("fieldValidation", validation.directive)) }
        result.json = try await self.session.send(patch ?? object.json, request)
        return result
    }

    /// Creates a file's object, which may have been exported from a cluster.
    func create(_ manifest: Manifest) async throws -> Manifest {
        var object = manifest
        object.json[at: "metadata.resourceVersion"] = nil
        return try await StatusError.when("error when creating \"\(manifest.source)\"") {
            try await self.send(.create, object)
        }
    }

    /// Changes an object by a patch that holds only the difference.
    func change(_ object: Manifest, _ change: (inout JSONValue) throws -> Void) async throws -> (
        object: Manifest, isChanged: Bool
    ) {
        var changed = object
        try change(&changed.json)
        guard changed.json != object.json else { return (object, false) }
        let patch = ThreeWayPatch(
            last: object.json,
            modified: changed.json,
            live: object.json,
            schema: object.resource.schema
        )
        return (try await self.send(.patch(patch.type), changed, patch: patch.json), true)
    }

    /// Deletes an object, and returns its UID if it is not gone yet.
    /// - Parameter options: the `DeleteOptions`.
    @discardableResult
    func delete(_ object: Manifest, options: JSONValue) async throws -> String? {
        guard !self.sendsNothing else { return nil }
        // Without a name, the request would delete the whole collection.
        guard !object.name.isEmpty else { throw CommandError("resource name may not be empty") }
        var options = options
        if self.dryRun == .server { options[at: "dryRun"] = ["All"] }
        let answer = try await self.session.send(options, object.request(.delete))
        return self.dryRun == .off ? answer[at: "metadata.uid"]?.string : nil
    }

    /// Deletes an object as the flags say, and may wait until it is gone.
    func delete(_ object: Manifest, as flags: DeletionOptions, waits: Bool) async throws {
        guard let uid = try await self.delete(object, options: flags.json()), waits else { return }
        try await self.session.awaitGone([(object, uid)], limit: flags.timeout.limit)
    }

    /// Prints `pod/web created`, or the object in the format that `-o` asks for.
    /// - Parameter isTyped: true to print JSON in the order of the kind's fields, as kubectl prints what it has made.
    mutating func report(_ object: Manifest, _ action: String, isTyped: Bool = false) throws {
        guard !self.printer.format.isTable else {
            return self.session.terminal.write("\(object.title) \(action)\(self.dryRun.note)\n")
        }
        self.session.terminal.write(
            try self.printer.text(isTyped ? object.typed().json : object.json, keepsOrder: isTyped)
        )
    }
}

extension Session {
    /// Waits until the object is gone, or another has its name.
    func awaitGone(_ key: ObjectKey, in resource: GroupVersionResource, uid: String) async throws {
        let feed = ObjectFeed(InformerScope(resource, object: key), client: self.client) { $0.objectMeta.uid }
        try await feed.wait(clock: SystemWallClock()) { !$0.present.contains(uid) }
    }

    /// Waits until all objects are gone. Throws if `limit` passes first.
    func awaitGone(_ objects: [(object: Manifest, uid: String)], limit: Duration?) async throws {
        let start = SystemWallClock().steady()
        for (object, uid) in objects {
            let rest = limit.map { max($0 - (SystemWallClock().steady() - start), .seconds(1)) }
            let end: Void? = try await self.waiting(for: "\(object.title) to be deleted", limit: rest) {
                try await self.awaitGone(object.key, in: object.resource.groupVersionResource, uid: uid)
            }
            guard end != nil else { throw CommandError.timedOut(on: object) }
        }
    }
}
