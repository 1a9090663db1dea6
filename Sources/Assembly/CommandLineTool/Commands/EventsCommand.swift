internal import APIRules
internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl events [--for TYPE/NAME] [-w]`.
struct EventsCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "events", abstract: "List events, the newest last.")

    /// An event, and its JSON as the server has sent it, which is what -o prints.
    private typealias Entry = (event: CoreV1.Event, json: JSONValue)

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var printing: PrintOptions
    @Option(name: .customLong("for"), help: "TYPE/NAME of the object whose events to list.") var subject: String?
    @Option(help: "The types to list: Normal, Warning or both.") var types: [String] = []
    @Flag(name: [.customShort("A"), .long], help: "List across all namespaces.") var allNamespaces = false
    @Flag(name: .shortAndLong, help: "After listing, watch for more.") var watch = false
    @Flag(help: "Leave out the column titles.") var noHeaders = false

    func run(_ session: Session) async throws {
        let types = self.types.splitAtCommas.map { $0.lowercased() }
        guard types.allSatisfy(["normal", "warning"].contains) else {
            throw CommandError("valid --types are Normal or Warning")
        }
        func wanted(among objects: [JSONValue]) -> [Entry] {
            let entries = objects.map { Entry(event: CoreV1.Event(viewing: $0), json: $0) }
            return entries.filter { types.isEmpty || types.contains($0.event.type.lowercased()) }
        }
        let scope = InformerScope(
            CoreV1.Event.resource,
            namespace: self.allNamespaces ? nil : session.namespace,
            fieldSelector: try await self.fields(session)
        )
        var request = APIRequest(.list, scope.resource, namespace: scope.namespace)
        request.query = [("fieldSelector", scope.fieldSelector)]
        let resource = try ServedResources.builtIn.resource(named: "events.v1.")
        let answer = try await session.client.json(request)
        let events = wanted(among: resource.objects(in: answer)).sorted {
            $0.event.lastSeenSeconds < $1.event.lastSeenSeconds
        }
        var printer = try self.printing.printer()
        printer.showsHeaders = !self.noHeaders
        printer.showsNamespace = self.allNamespaces
        func show(_ entries: [Entry]) throws {
            guard !entries.isEmpty else { return }
            let events = entries.map(\.json)
            let list: JSONValue = ["kind": "EventList", "apiVersion": "v1", "metadata": [:], "items": .array(events)]
            session.terminal.write(
                printer.format.isTable
                    ? printer.text(Self.table(entries), of: resource)
                    : try (self.watch ? events : [list]).map { try printer.text($0) }.joined()
            )
        }
        try show(events)
        if events.isEmpty, !self.watch {
            session.terminal.writeError("No events found\(scope.namespace.map { " in \($0) namespace" } ?? "").\n")
        }
        guard self.watch else { return }
        try await ObjectFeed(eventsOf: scope, accept: nil, client: session.client) { $0 }.wait(
            from: answer.text("metadata.resourceVersion"),
            clock: SystemWallClock()
        ) {
            try show(wanted(among: $0.present))
            return false
        }
    }

    private func fields(_ session: Session) async throws -> String {
        guard let subject = self.subject else { return "" }
        guard case (let type, let name?) = subject.cut(at: "/") else {
            throw CommandError("--for must be in resource/name form")
        }
        return
            "involvedObject.kind=\(try await session.discover().resource(named: type).kind),involvedObject.name=\(name)"
    }

    private static func table(_ entries: [Entry]) -> ObjectTable {
        let now = SystemWallClock().now().secondsSinceEpoch
        func age(_ time: Int64) -> String { time == 0 ? "<unknown>" : HumanDuration.text(.seconds(now - time)) }
        let rows = entries.map { event, json in
            let first = age(event.firstSeenSeconds)
            let count = event.occurrences
            let cells = [
                count > 1 ? "\(age(event.lastSeenSeconds)) (x\(count) over \(first))" : first, event.type, event.reason,
                "\(event.involvedObject.kind)/\(event.involvedObject.name)", event.message,
            ]
            return ObjectTable.Row(cells: cells.map(JSONValue.string), object: json)
        }
        return ObjectTable(
            columns: ["Last seen", "Type", "Reason", "Object", "Message"].map { .init(name: $0) },
            rows: rows
        )
    }
}

extension CoreV1.Event {
    /// The time of its first occurrence in seconds since the epoch, in either of its forms; 0 if it has none.
    var firstSeenSeconds: Int64 { self.eventTime.seconds > 0 ? self.eventTime.seconds : self.firstTimestamp.seconds }
}
