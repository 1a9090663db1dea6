internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl wait --for=condition=Ready pod/web`.
struct WaitCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "wait", abstract: "Wait until objects reach a state.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var selectors: SelectorOptions
    @OptionGroup var printing: PrintOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @Option(name: .customLong("for"), help: "create, delete, condition=TYPE[=STATUS] or jsonpath={PATH}[=VALUE].")
    var states: [String] = []
    @Option(help: "Time limit; 0s to check once, and negative for none.") var timeout = DurationArgument(seconds: 30)

    func run(_ session: Session) async throws {
        let conditions = try (self.states.isEmpty ? [""] : self.states).map { try WaitCondition($0) }
        // Of several conditions, one about existence decides how the objects are looked for.
        let existence = ["create", "delete"].first { word in self.states.contains { $0.lowercased() == word } }
        let condition = try existence.map { try WaitCondition($0) } ?? conditions[0]
        let clock = SystemWallClock()
        let start = clock.steady()
        func rest() -> Duration? {
            self.timeout.value < .zero ? nil : max(.zero, self.timeout.value - (clock.steady() - start))
        }
        var writer = ObjectWriter(session: session, manager: "", dryRun: .off, printer: try self.printing.printer())
        var failures = [any Error]()
        var objects = [Manifest]()
        let selection = ObjectSelection(arguments: self.targets, files: self.files, selectors: self.selectors.values)
        for query in try await selection.queries(session, failures: &failures) {
            await failures.collect { objects += try await Self.find(query, for: condition, limit: rest(), session) }
        }
        for object in objects {
            await failures.collect {
                var current = object
                for next in conditions {
                    current = try await self.wait(for: next, of: current, limit: rest(), session)
                    try writer.report(current, "condition met")
                }
            }
        }
        try failures.throwAll()
        if case .deleted = condition { return }
        guard !objects.isEmpty else { throw CommandError("no matching resources found") }
    }

    private static func find(
        _ query: ObjectSelection.Query,
        for condition: WaitCondition,
        limit: Duration?,
        _ session: Session
    ) async throws -> [Manifest] {
        @Sendable func existing() async throws -> [Manifest] {
            do {
                return try await session.objects(query)
            } catch let error as StatusError where error.isNotFound {
                return []
            }
        }
        if case .deleted = condition { return try await existing() }
        guard case .created = condition, limit != .zero else { return try await session.objects(query) }
        let found = try await session.waiting(for: "\(query.resource.plural) to be created", limit: limit) {
            while true {
                let found = try await existing()
                if !found.isEmpty { return found }
                try await SystemWallClock().sleep(for: .milliseconds(250))
            }
        }
        guard let found else { throw CommandError("timed out waiting for the condition") }
        return found
    }

    private func wait(for condition: WaitCondition, of object: Manifest, limit: Duration?, _ session: Session)
        async throws -> Manifest
    {
        if try condition.holds(for: object.json) { return object }
        guard self.timeout.value != .zero else {
            throw CommandError("condition not met for \(object.resource.plural)/\(object.name)")
        }
        if case .deleted = condition {
            try await session.awaitGone([(object, object.uid)], limit: limit)
            return object
        }
        let scope = InformerScope(object.resource.groupVersionResource, object: object.key)
        let result = try await session.waiting(for: object.title, limit: limit) {
            var current = object
            try await ObjectFeed(eventsOf: scope, accept: nil, client: session.client) { $0 }.wait(
                clock: SystemWallClock()
            ) { change in
                current.json = change.present.first ?? current.json
                return try condition.holds(for: current.json)
            }
            return current
        }
        guard let result else { throw CommandError.timedOut(on: object) }
        return result
    }
}
