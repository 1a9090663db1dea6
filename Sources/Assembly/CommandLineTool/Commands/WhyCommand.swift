internal import ArgumentParser
internal import ClientSession
internal import Why

/// `mctl why [TYPE/NAME]` and `mctl why connect POD TARGET:PORT`.
struct WhyCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Explain what is wrong with objects, and how to fix it.",
        discussion: """
            Examples:

              mctl why                          All that is unwell in the namespace.
              mctl why deployment/web           The causes, and the thing to change.
              mctl why connect pod/a svc/b:80   Check DNS, endpoints, policies, port.

            It changes nothing. The exit status is 2 if something is wrong.
            """
    )

    enum Format: String, CaseIterable, ExpressibleByArgument { case json }

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Argument(help: "TYPE [NAME ...], TYPE/NAME ..., or connect POD TARGET:PORT[/udp]") var targets: [String] = []
    @Flag(name: [.customShort("A"), .long], help: "Without arguments, examine all namespaces.") var allNamespaces =
        false
    @Flag(inversion: .prefixedNo, help: "Run cat in pods to see on which ports they listen.") var probe = true
    @Option(name: .shortAndLong, help: "Output format.") var output: Format?

    func run(_ session: Session) async throws {
        let report = try await self.report(session)
        let program = self.global.program
        if self.output == .json {
            session.terminal.write(lines: [ObjectPrinter.indented(report.json(program: program))])
        } else {
            let namespace = self.allNamespaces ? nil : session.namespace
            session.terminal.write(lines: report.lines(in: namespace, program: program))
            if !report.gaps.isEmpty {
                session.terminal.writeError("Warning: could not read \(report.gaps.joined(separator: ", "))\n")
            }
        }
        guard report.isWell else { throw ExitCode(2) }
    }

    func report(_ session: Session) async throws -> Explanation {
        guard !self.allNamespaces || self.targets.isEmpty else {
            throw CommandError.usage("--all-namespaces takes no arguments", of: "why")
        }
        let question = Question(targets: self.targets, isClusterWide: self.allNamespaces, probes: self.probe)
        return try await question.explain(in: session)
    }
}
