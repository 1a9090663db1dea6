internal import APIRules
internal import ArgumentParser
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl events [--for TYPE/NAME] [-w]`.
struct EventsCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "events", abstract: "List events, the newest last.")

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
        func isWanted(_ event: JSONValue) -> Bool { types.isEmpty || types.contains(event.text("type").lowercased()) }
        let scope = InformerScope(
            CoreV1.Event.resource,
            namespace: self.allNamespaces ? nil : session.namespace,
            fieldSelector: try await self.fields(session)
        )
        var request = APIRequest(.list, scope.resource, namespace: scope.namespace)
        request.query = [("fieldSelector", scope.fieldSelector)]
        let resource = try ServedResources.builtIn.resource(named: "events.v1.")
        let answer = try await session.client.json(request)
        let events = resource.objects(in: answer).filter(isWanted).sorted { $0.lastSeen ?? 0 < $1.lastSeen ?? 0 }
        var printer = try self.printing.printer()
        printer.showsHeaders = !self.noHeaders
        printer.showsNamespace = self.allNamespaces
        func show(_ events: [JSONValue]) throws {
            guard !events.isEmpty else { return }
            let list: JSONValue = ["kind": "EventList", "apiVersion": "v1", "metadata": [:], "items": .array(events)]
            session.terminal.write(
                printer.format.isTable
                    ? printer.text(Self.table(events), of: resource)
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
            try show($0.present.filter(isWanted))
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

    private static func table(_ events: [JSONValue]) -> ObjectTable {
        let now = SystemWallClock().now().secondsSinceEpoch
        func age(_ time: Int64?) -> String { time.map { HumanDuration.text(.seconds(now - $0)) } ?? "<unknown>" }
        let rows = events.map { event in
            let first = age(event.time("eventTime") ?? event.time("firstTimestamp"))
            let count = (event[at: "series.count"] ?? event["count"])?.integer ?? 1
            let cells = [
                count > 1 ? "\(age(event.lastSeen)) (x\(count) over \(first))" : first, event.text("type"),
                event.text("reason"),
                "\(event.text("involvedObject.kind"))/\(event.text("involvedObject.name"))", event.text("message"),
            ]
            return ObjectTable.Row(cells: cells.map(JSONValue.string), object: event)
        }
        return ObjectTable(
            columns: ["Last seen", "Type", "Reason", "Object", "Message"].map { .init(name: $0) },
            rows: rows
        )
    }
}

extension JSONValue {
    /// The time at a path, in seconds since the epoch.
    func time(_ path: String) -> Int64? { TimeText.decode(self.text(path))?.seconds }

    /// The time of an Event's last occurrence.
    var lastSeen: Int64? {
        self.time("series.lastObservedTime") ?? self.time("lastTimestamp") ?? self.time("eventTime")
    }
}
