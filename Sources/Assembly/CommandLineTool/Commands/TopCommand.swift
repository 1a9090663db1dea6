internal import ArgumentParser
internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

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

extension Session {
    /// Runs a metrics request, and reports a missing metrics API as kubectl does.
    func metrics<T>(_ ask: () async throws -> T) async throws -> T {
        do {
            return try await ask()
        } catch let error as StatusError where error.isNotFound && error.status.details?.kind.isEmpty ?? true {
            // The API group itself is missing, not an object.
            throw CommandError("Metrics API not available")
        }
    }
}
