internal import ArgumentParser
internal import Documents
internal import Ingress
internal import KubernetesAPI

/// `mctl why [TYPE/NAME]` and `mctl why connect POD TARGET:PORT`.
struct WhyCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Explain what is wrong with objects, and how to mend it.",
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

    /// The result of an investigation.
    struct Report {
        var causes: [Cause]
        /// The sentence for when there are no causes.
        var verdict: String
        /// The things that could not be read.
        var gaps: [String]
        /// The treatment of its annotations, if the subject is one Ingress that Martlet serves.
        var annotations: [AnnotationVerdict] = []

        /// - Parameter program: the words with which a suggested command begins.
        func json(program: [String]) -> JSONValue {
            var object: JSONObject = [
                "causes": .array(self.causes.map { $0.json(program: program) }),
                "unread": JSONValue(strings: self.gaps),
            ]
            if !self.annotations.isEmpty { object["annotations"] = .array(self.annotations.map(\.json)) }
            return .object(object)
        }
    }

    func run(_ session: Session) async throws {
        let report = try await self.report(session)
        let program = self.global.program
        if self.output == .json {
            session.terminal.write(lines: [ObjectPrinter.indented(report.json(program: program))])
        } else {
            let texts = report.causes.map {
                $0.lines(in: self.allNamespaces ? nil : session.namespace, program: program)
            }
            session.terminal.write(
                lines: texts.isEmpty
                    ? [Cause.clean(report.verdict) + (report.gaps.isEmpty ? "." : ", as far as could be read.")]
                    : Array(texts.joined(separator: [""]))
            )
            if !report.annotations.isEmpty {
                session.terminal.write(lines: ["", "Annotations:"] + report.annotations.map(\.line))
            }
            if !report.gaps.isEmpty {
                session.terminal.writeError("Warning: could not read \(report.gaps.joined(separator: ", "))\n")
            }
        }
        guard report.causes.isEmpty else { throw ExitCode(2) }
    }

    func report(_ session: Session) async throws -> Report {
        guard !self.allNamespaces || self.targets.isEmpty else {
            throw CommandError.usage("--all-namespaces takes no arguments", of: "why")
        }
        let investigation = Investigation(evidence: try await Evidence(session, probes: self.probe))
        var annotations: [AnnotationVerdict] = []
        let (causes, verdict) =
            try await self.targets.first == "connect"
            ? self.connection(investigation) : self.objects(investigation, annotations: &annotations)
        let gaps = investigation.evidence.gaps.distinct
        guard !causes.isEmpty || !investigation.evidence.isEmpty else {
            throw CommandError("could not read \(gaps.joined(separator: ", "))")
        }
        return Report(causes: causes, verdict: verdict, gaps: gaps, annotations: annotations)
    }

    /// Returns the causes, and the sentence for when there are none.
    private func objects(_ investigation: Investigation, annotations: inout [AnnotationVerdict]) async throws -> (
        [Cause], verdict: String
    ) {
        let evidence = investigation.evidence
        let session = investigation.evidence.session
        guard self.targets.isEmpty else {
            var objects: [Manifest] = []
            try await ObjectSelection(arguments: self.targets, listsByDefault: true).forEach(session) {
                objects.append($0)
            }
            if objects.count == 1, objects[0].resource.objectPrefix == "ingress.networking.k8s.io" {
                annotations = await investigation.annotations(of: NetworkingV1.Ingress(viewing: objects[0].json))
            }
            var verdict = "Nothing is wrong with "
            verdict += objects.count == 1 ? objects[0].shortTitle : "\(objects.count) objects"
            if objects.count == 1, objects[0].resource.objectPrefix == "persistentvolumeclaim",
                CoreV1.PersistentVolumeClaim(viewing: objects[0].json).status.phase == .pending
            {
                verdict += ": it waits for a pod that uses it, or for its new volume"
            }
            if objects.count == 1, let note = await investigation.sleepNote(for: objects[0]) { verdict += note }
            return (await investigation.causes(of: objects), verdict)
        }
        var causes = await investigation.causes(of: evidence.list("nodes") ?? [])
        guard self.allNamespaces else {
            guard await !evidence.lacks("namespaces", session.namespace) else {
                throw CommandError("there is no namespace \(session.namespace)")
            }
            return (
                causes + (await investigation.survey(session.namespace)),
                "Nothing is wrong in the namespace \(session.namespace)"
            )
        }
        causes += await investigation.causes(of: evidence.list("apiservices") ?? [])
        for namespace in await evidence.list("namespaces") ?? [] {
            causes +=
                await namespace.isBeingDeleted
                ? investigation.causes(of: [namespace]) : investigation.survey(namespace.name)
        }
        return (causes, "Nothing is wrong in the cluster")
    }

    private func connection(_ investigation: Investigation) async throws -> ([Cause], verdict: String) {
        let usage = CommandError.usage("expected POD TARGET:PORT[/udp], such as pod/a svc/b:80", of: "why")
        guard self.targets.count == 3, let target = self.targets.last, let colon = target.lastIndex(of: ":") else {
            throw usage
        }
        let (port, transport) = String(target[colon...].dropFirst()).cut(at: "/")
        guard !port.isEmpty, !target.contains("://"), Int(port).map((1...65_535).contains) ?? true,
            ["TCP", "UDP"].contains(transport?.uppercased() ?? "TCP")
        else { throw usage }
        let source = try await ConnectionInvestigation.pod(self.targets[1], investigation.evidence.session)
        let connection = ConnectionInvestigation(
            investigation: investigation,
            source: source,
            port: port,
            transport: transport?.uppercased() ?? "TCP"
        )
        let cause = try await connection.cause(to: String(target[..<colon].trimmingPrefix("[").prefix { $0 != "]" }))
        return (
            cause.map { [$0] } ?? [], "Nothing in the cluster blocks a connection from \(source.title) to \(target)"
        )
    }
}
