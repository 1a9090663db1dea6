internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl describe TYPE [NAME | PREFIX]`.
struct DescribeCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "describe",
        abstract: "Print a readable report on objects, with their events."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var selectors: SelectorOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @Flag(inversion: .prefixedNo, help: "Show the events of each object; by default only if there is one object.")
    var showEvents: Bool?

    func run(_ session: Session) async throws {
        guard !self.targets.isEmpty || !self.files.isEmpty else {
            throw CommandError.noResource(for: "describe", session)
        }
        let selection = ObjectSelection(
            arguments: self.targets,
            files: self.files,
            selectors: self.selectors.values,
            listsByDefault: true
        )
        var failures = [any Error]()
        var objects = [Manifest]()
        for query in try await selection.queries(session, failures: &failures) {
            await failures.collect { objects += try await self.objects(query, session) }
        }
        var describer = Describer(session: session, now: SystemWallClock().now())
        describer.showsEvents = self.showEvents ?? (objects.count == 1)
        for (index, object) in objects.enumerated() {
            await failures.collect {
                let text = TerminalStyle.harmless(try await describer.describe(object.json, object.resource))
                session.terminal.write(index == 0 ? text : "\n\n" + text)
            }
        }
        try failures.throwAll()
        if objects.isEmpty { session.sayNothingFound(inNamespace: !self.selectors.allNamespaces) }
    }

    /// Returns the named object or, if it does not exist, all objects whose names begin with the name.
    private func objects(_ query: ObjectSelection.Query, _ session: Session) async throws -> [Manifest] {
        do {
            return try await session.objects(query)
        } catch let error as StatusError where error.isNotFound && self.files.isEmpty {
            guard let prefix = query.request.name else { throw error }
            var all = query
            all.request.verb = .list
            all.request.name = nil
            let found = try await session.objects(all).filter { $0.name.hasPrefix(prefix) }
            guard !found.isEmpty else { throw error }
            return found
        }
    }
}
