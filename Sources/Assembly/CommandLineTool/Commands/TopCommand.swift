internal import ArgumentParser
internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl top node|pod`.
struct TopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "top",
        abstract: "Show how much CPU and memory is in use.",
        subcommands: [TopNodeCommand.self, TopPodCommand.self]
    )
}

/// The options shared by `top node` and `top pod`.
struct TopOptions: ParsableArguments {
    @Argument(help: "NAME") var names: [String] = []
    @Option(name: [.customShort("l"), .long], help: "A label selector, such as app=web.") var selector = ""
    @Option(name: .long, help: "Sort by cpu or memory.") var sortBy = ""
    @Flag(name: .long, help: "Leave out the column titles.") var noHeaders = false
    @Flag(name: .shortAndLong, help: "Keep the table up to date.") var watch = false

    /// Prints a table, and with `--watch` again whenever it changes. A terminal shows only the newest.
    func show(in session: Session, _ table: () async throws -> String) async throws {
        var shown: String?
        while true {
            let text: String
            do {
                text = try await table()
            } catch  where shown != nil && !Task.isCancelled {
                // A watch outlasts a restart of the API server.
                text = CommandError.describe(error) + "\n"
            }
            if self.watch, TerminalStyle.output.isLive {
                let hint = TerminalStyle.output.paint("This table stays up to date. Press Ctrl-C to stop.", .faint)
                if text != shown { session.terminal.write("\(TerminalStyle.eraseScreen)\(text)\n\(hint)\n") }
            } else if text != shown {
                session.terminal.write((shown == nil ? "" : "\n") + text)
            }
            guard self.watch else { return }
            shown = text
            try await SystemWallClock().sleep(for: .seconds(2))
        }
    }

    /// The sort order; nil: by name.
    var order: UsageOrder? { UsageOrder(rawValue: self.sortBy) }

    /// Refuses what kubectl refuses.
    func check(_ command: String, fieldSelector: String? = nil) throws {
        guard self.names.count < 2 else {
            throw CommandError.usage("\(command) [NAME | -l label]", of: "top \(command)")
        }
        guard self.sortBy.isEmpty || self.order != nil else {
            throw CommandError("--sort-by accepts only cpu or memory")
        }
        guard self.names.isEmpty || self.selector.isEmpty && (fieldSelector ?? "").isEmpty else {
            let selector = fieldSelector == nil ? "--selector" : "selector"
            throw CommandError("only one of NAME or \(selector) can be provided")
        }
        do {
            _ = try LabelSelector(self.selector)
        } catch {
            throw CommandError(error.message)
        }
    }
}

extension TopOptions {
    /// Reads the objects of a kind that the name or the label selector stands for.
    func fetch<T: BuiltInObject>(_ type: T.Type, namespace: String? = nil, _ session: Session) async throws -> [T] {
        if let name = self.names.first { return [try await session.client.get(type, namespace: namespace, name: name)] }
        return try await session.client.list(type, namespace: namespace, ListOptions(labelSelector: self.selector))
            .items
    }

    /// Reads metrics as `fetch` does. A server that lacks their version is asked for the older one, which has the same
    /// fields.
    /// - Throws: `CommandError` in kubectl's words if it has neither.
    func metrics<T: BuiltInObject>(
        _ type: T.Type,
        or older: (some BuiltInObject).Type,
        namespace: String? = nil,
        _ session: Session
    ) async throws -> [T] {
        if let found = try await self.fetchIfServed(type, namespace: namespace, session) { return found }
        guard let found = try await self.fetchIfServed(older, namespace: namespace, session) else {
            throw CommandError("Metrics API not available")
        }
        return found.map { T(viewing: $0.underlying.jsonValue) }
    }

    private func fetchIfServed<T: BuiltInObject>(_ type: T.Type, namespace: String?, _ session: Session) async throws
        -> [T]?
    {
        do {
            return try await self.fetch(type, namespace: namespace, session)
        } catch let error as StatusError where error.isNotFound && error.status.details?.kind.isEmpty ?? true {
            // The version itself is missing, not an object.
            return nil
        }
    }
}
