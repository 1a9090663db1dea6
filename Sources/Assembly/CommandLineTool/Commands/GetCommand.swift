internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import History
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl get TYPE [NAME] [-o FORMAT] [-w] [-l SELECTOR] [-A]`.
struct GetCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "get", abstract: "List or print objects.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var selectors: SelectorOptions
    @OptionGroup var printing: PrintOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @Flag(name: .shortAndLong, help: "After listing, watch for changes.") var watch = false
    @Flag(help: "Watch for changes without listing first.") var watchOnly = false
    @Flag(help: "In a watch, print the type of each change too.") var outputWatchEvents = false
    @Option(help: "JSONPath of the field to sort by, such as .metadata.name.") var sortBy: String?
    @Option(name: [.customShort("L"), .long], help: "Labels to show as columns.") var labelColumns: [String] = []
    @Flag(help: "Add a column with each object's labels.") var showLabels = false
    @Flag(help: "Show the kind of each object.") var showKind = false
    @Flag(help: "Leave out the column titles.") var noHeaders = false
    @Flag(help: "Return no error when an object is absent.") var ignoreNotFound = false
    @Option(help: "The subresource to get, such as status or scale.") var subresource: String?
    @Option(help: "Number of objects in each response to a list; 0 for all at once.") var chunkSize = 500
    @Option(help: "A path of the server to GET.") var raw: String?
    @Option(help: "Show the objects as they were at \(Moment.help).") var at: String?

    /// The response to one query, whose pages have been joined.
    private struct Answer {
        var resource: ServedResource
        var table: ObjectTable?
        var objects: [JSONValue] = []
        var version = ""
    }

    private var watches: Bool { self.watch || self.watchOnly }

    func run(_ session: Session) async throws {
        guard self.at == nil || (self.raw == nil && !self.watches) else {
            throw CommandError("--at does not go with --raw or a watch")
        }
        if let path = self.raw {
            guard self.targets.isEmpty else {
                throw CommandError("arguments may not be passed when --raw is specified")
            }
            return try await session.sendRaw(
                path.contains("watch=") || path.contains("follow=") ? .watch : .get,
                to: path
            )
        }
        guard !self.targets.isEmpty || !self.files.isEmpty else { throw CommandError.noResource(for: "get", session) }
        var printer = try self.printing.printer()
        if self.showLabels, !printer.format.isTable, let output = self.printing.output {
            throw CommandError("--show-labels option cannot be used with \(output) printer")
        }
        if case .columns = printer.format, self.labelColumns.contains(where: { !$0.isEmpty }) {
            throw CommandError("--label-columns option cannot be used with \(self.printing.output ?? "") printer")
        }
        var failures = [any Error]()
        let order = try self.sortBy?.nonEmpty.map(ObjectOrder.init)
        let selection = ObjectSelection(
            arguments: self.targets,
            files: self.files,
            selectors: self.selectors.values,
            listsByDefault: true
        )
        var queries = try await selection.queries(session, failures: &failures)
        if let at {
            let revision = try await session.revision(at: try Moment(at, flag: "--at"))
            queries = queries.map { $0.at(revision) }
        }
        guard !self.watches || queries.count == 1 else {
            throw CommandError("you may only specify a single resource type")
        }
        var answers: [Answer] = []
        for query in queries {
            do {
                answers.append(try await self.fetch(query, asTable: printer.format.isTable, session))
            } catch let error as StatusError where error.isNotFound && self.ignoreNotFound {
                continue
            } catch {
                failures.append(await session.blamingNamespace(self.worded(error, query), query.request.namespace))
            }
        }
        printer.showsHeaders = !self.noHeaders
        printer.showsKind = self.showKind || Set(queries.map(\.resource)).count > 1
        printer.showsNamespace = self.selectors.allNamespaces
        printer.showsLabels = self.showLabels
        printer.labelColumns = self.labelColumns.splitAtCommas
        if self.watches, let answer = answers.first {
            return try await self.follow(queries[0], after: answer, printer: &printer, session)
        }
        let objects = answers.flatMap(\.objects)
        if printer.format.isTable {
            if try !self.printTables(answers, order: order, printer: printer, session), failures.isEmpty,
                !self.ignoreNotFound
            {
                session.sayNothingFound(inNamespace: queries.allSatisfy { $0.request.namespace != nil })
                if let revision = self.at.flatMap({ Int64($0) }) {
                    session.terminal.writeError(
                        "That is at revision \(revision). A time ago needs a unit, as in 10m.\n"
                    )
                }
            }
        } else if queries.count == 1, queries[0].request.name != nil {
            for object in objects { session.terminal.write(try printer.text(object)) }
        } else if !objects.isEmpty || !self.ignoreNotFound {
            session.terminal.write(try printer.text(list: try order?.sorted(objects) { $0 } ?? objects))
        }
        try failures.throwAll()
    }

    private func fetch(_ query: ObjectSelection.Query, asTable: Bool, _ session: Session) async throws -> Answer {
        var request = query.request
        var answer = Answer(resource: query.resource)
        var token = ""
        guard self.subresource == nil || request.name != nil else {
            throw CommandError("subresource cannot be used when bulk resources are specified")
        }
        request.subresource = self.subresource
        if asTable { request.accept = ObjectTable.accepted }
        if asTable, self.sortBy != nil { request.query.append(("includeObject", "Object")) }
        if request.verb == .list, self.chunkSize > 0 { request.query.append(("limit", String(self.chunkSize))) }
        repeat {
            var next = request
            if !token.isEmpty { next.query.append(("continue", token)) }
            let page = try await session.client.json(next)
            token = page.text("metadata.continue")
            answer.version = page.text("metadata.resourceVersion")
            if asTable {
                let table = ObjectTable(page, now: SystemWallClock().now(), keepsObjects: self.sortBy != nil)
                if answer.table == nil { answer.table = table } else { answer.table?.rows += table.rows }
            } else {
                answer.objects += query.resource.objects(in: page)
            }
        } while !token.isEmpty
        return answer
    }

    /// Adds the resource and selectors to the message of a list request's BadRequest error.
    private func worded(_ error: any Error, _ query: ObjectSelection.Query) -> any Error {
        guard let rejection = error as? StatusError, query.request.verb == .list, rejection.reason == .badRequest,
            self.at == nil
        else {
            return error
        }
        let what = "\"\(query.resource.resourceText)\""
        let selectors =
            "label selector \"\(self.selectors.selector)\", field selector \"\(self.selectors.fieldSelector)\""
        return rejection.when(
            query.request.query.isEmpty ? "Unable to list \(what)" : "Unable to find \(what) that match \(selectors)"
        )
    }

    /// Prints a table for each resource; returns false if all are empty.
    private func printTables(_ answers: [Answer], order: ObjectOrder?, printer: ObjectPrinter, _ session: Session)
        throws -> Bool
    {
        var tables: [(resource: ServedResource, table: ObjectTable)] = []
        for answer in answers {
            guard let table = answer.table, !table.rows.isEmpty else { continue }
            if tables.last?.resource == answer.resource {
                tables[tables.count - 1].table.rows += table.rows
            } else {
                tables.append((answer.resource, table))
            }
        }
        let texts = try tables.map { resource, table in
            // Each table has its own column widths.
            var printer = printer
            var table = table
            table.rows = try order?.sorted(table.rows, object: \.object) ?? table.rows
            return printer.text(table, of: resource)
        }
        session.terminal.write(texts.joined(separator: self.noHeaders ? "" : "\n"))
        return !tables.isEmpty
    }

    /// Prints an answer and each change after it; begins again when the server no longer has the history.
    private func follow(
        _ query: ObjectSelection.Query,
        after answer: Answer,
        printer: inout ObjectPrinter,
        _ session: Session
    ) async throws {
        var known = Set((answer.objects + (answer.table?.rows.map(\.object) ?? [])).map { $0.text("metadata.uid") })
        func show(_ table: ObjectTable?, or objects: [JSONValue], as type: String) throws {
            if var table, !table.rows.isEmpty {
                table.columns = answer.table?.columns ?? []
                session.terminal.write(
                    printer.text(table, of: query.resource, event: self.outputWatchEvents ? type : nil)
                )
            }
            for object in objects where table == nil {
                session.terminal.write(
                    try printer.text(self.outputWatchEvents ? ["type": .string(type), "object": object] : object)
                )
            }
        }
        if !self.watchOnly { try show(answer.table, or: answer.objects, as: "ADDED") }
        let scope = InformerScope(
            query.resource.groupVersionResource,
            namespace: query.request.namespace,
            labelSelector: self.selectors.selector,
            fieldSelector: query.request.name.map { "metadata.name=\($0)" } ?? self.selectors.fieldSelector
        )
        let feed = ObjectFeed(
            eventsOf: scope,
            accept: answer.table == nil ? nil : ObjectTable.accepted,
            client: session.client
        ) { $0 }
        try await feed.wait(from: answer.version, clock: SystemWallClock()) { change in
            switch change {
            case .replace: break
            case .upsert(let object), .remove(let object):
                let table = answer.table == nil ? nil : ObjectTable(object, now: SystemWallClock().now())
                let uid = (table?.rows.first?.object ?? object).text("metadata.uid")
                if change.present.isEmpty { known.remove(uid) }
                try show(
                    table,
                    or: [object],
                    as: change.present.isEmpty ? "DELETED" : known.insert(uid).inserted ? "ADDED" : "MODIFIED"
                )
            }
            return false
        }
    }
}
