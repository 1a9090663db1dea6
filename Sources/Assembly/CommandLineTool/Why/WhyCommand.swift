internal import ArgumentParser
internal import Documents
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient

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

    /// The things that the rules for each kind look at.
    private static let checks: [String: [String]] = {
        let pods = ["pods", "recent restarts and evictions"]
        return [
            "Pod": ["readiness", "recent restarts"], "Deployment": pods + ["the rollout"], "ReplicaSet": pods,
            "StatefulSet": pods + ["the rollout"], "DaemonSet": pods + ["the rollout", "matching nodes"], "Job": pods,
            "CronJob": ["the schedule", "the latest Job", "skipped runs"],
            "PersistentVolumeClaim": ["the volume", "its node"],
            "Service": ["the selector", "ready pods", "open ports", "the address"],
            "Ingress": ["the class", "Services", "open ports", "NetworkPolicies", "TLS Secrets", "annotations"],
        ]
    }()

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
        /// The things that were looked at, as the end of a sentence.
        var checked: String
        /// The things that could not be read.
        var gaps: [String] = []
        /// The treatment of its annotations, if the subject is one Ingress that Martlet serves.
        var annotations: [AnnotationVerdict] = []

        /// - Parameter program: the words with which a suggested command begins.
        func json(program: [String]) -> JSONValue {
            var object: JSONObject = [
                "causes": .array(self.causes.map { $0.json(program: program) }),
                "checked": .string(self.checked), "unread": JSONValue(strings: self.gaps),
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
            let namespace = self.allNamespaces ? nil : session.namespace
            let texts = Cause.merged(report.causes, in: namespace).map { $0.lines(in: namespace, program: program) }
            let verdict = Cause.clean(report.verdict) + (report.gaps.isEmpty ? "." : ", as far as could be read.")
            session.terminal.write(
                lines: texts.isEmpty ? [verdict, "Checked: \(report.checked)."] : Array(texts.joined(separator: [""]))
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
        let evidence = try await Evidence(session, probes: self.probe, isClusterWide: self.allNamespaces)
        let investigation = Investigation(evidence: evidence)
        var report =
            switch self.targets.first {
            case nil: try await self.scan(investigation)
            case "connect": try await self.connection(investigation)
            default: try await self.objects(investigation)
            }
        var blame = Blame(evidence)
        report.causes = await blame.adding(to: report.causes)
        report.gaps = evidence.gaps.distinct
        guard !report.causes.isEmpty || !evidence.isEmpty else {
            throw CommandError("could not read \(report.gaps.joined(separator: ", "))")
        }
        return report
    }

    private func objects(_ investigation: Investigation) async throws -> Report {
        let session = investigation.evidence.session
        var objects: [Manifest] = []
        var deletions: [Cause] = []
        var failures = [any Error]()
        let selection = ObjectSelection(arguments: self.targets, listsByDefault: true)
        for query in try await selection.queries(session, failures: &failures) {
            do {
                objects += try await session.objects(query)
            } catch {
                let isMissing = (error as? StatusError)?.isNotFound == true
                let deletion = await isMissing ? Blame(investigation.evidence).deletion(of: query) : nil
                if let deletion { deletions.append(deletion) } else { failures.append(error) }
            }
        }
        try failures.throwAll()
        if objects.isEmpty, deletions.isEmpty { deletions = try await Self.lossOfNamespace(investigation.evidence) }
        let checks = objects.flatMap { Self.checks[$0.resource.kind] ?? [] } + ["conditions", "Warning events"]
        var report = Report(
            causes: await deletions + investigation.causes(of: objects),
            verdict: "Nothing is wrong with \(objects.count) objects",
            checked: checks.distinct.joined(separator: ", ")
        )
        guard objects.count == 1, let object = objects.first else { return report }
        report.verdict = "Nothing is wrong with \(object.shortTitle)" + (await investigation.note(for: object) ?? "")
        if object.resource.objectPrefix == "ingress.networking.k8s.io" {
            report.annotations = await investigation.annotations(of: NetworkingV1.Ingress(viewing: object.json))
        }
        return report
    }

    /// Returns the deletion of the session's namespace; nothing if that exists.
    /// - Throws: `CommandError` if the history does not know the missing namespace either.
    private static func lossOfNamespace(_ evidence: Evidence) async throws -> [Cause] {
        let name = evidence.session.namespace
        guard await evidence.lacks("namespaces", name) else { return [] }
        let query = ObjectSelection.Query(ServedResource(CoreV1.Namespace.self), ObjectKey(name: name))
        guard let deletion = await Blame(evidence).deletion(of: query) else {
            throw CommandError("there is no namespace \(name)")
        }
        return [deletion]
    }

    private func scan(_ investigation: Investigation) async throws -> Report {
        let evidence = investigation.evidence
        let session = evidence.session
        let checked =
            "nodes, workloads, pods, PVCs, Services but not all open ports, Ingresses, autoscalers, custom resources"
        var causes = await investigation.causes(of: evidence.list("nodes") ?? [])
        guard self.allNamespaces else {
            causes += try await Self.lossOfNamespace(evidence)
            causes += await investigation.scan(session.namespace)
            return Report(
                causes: causes,
                verdict: "Nothing is wrong in the namespace \(session.namespace)",
                checked: checked
            )
        }
        causes += await investigation.causes(of: evidence.list("apiservices") ?? [])
        for namespace in await evidence.list("namespaces") ?? [] {
            causes +=
                await namespace.isBeingDeleted
                ? investigation.causes(of: [namespace]) : investigation.scan(namespace.name)
        }
        return Report(causes: causes, verdict: "Nothing is wrong in the cluster", checked: checked + ", APIServices")
    }

    private func connection(_ investigation: Investigation) async throws -> Report {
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
        let host = String(target[..<colon].trimmingPrefix("[").prefix { $0 != "]" })
        let cause = try await connection.cause(to: host)
        return Report(
            causes: cause.map { [$0] } ?? [],
            verdict: "Nothing in the cluster blocks a connection from \(source.title) to \(target)",
            checked: await connection.checks(for: host)
        )
    }
}
