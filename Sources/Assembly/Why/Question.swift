package import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// The subject of `mctl why`: some objects, a connection, a namespace or the cluster.
package struct Question {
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

    private let targets: [String]
    private let isClusterWide: Bool
    private let probes: Bool

    /// - Parameters:
    ///   - targets: types and names, `connect POD TARGET:PORT`, or nothing to scan the namespace.
    ///   - isClusterWide: true to scan all namespaces.
    ///   - probes: false never to run a command in a pod.
    package init(targets: [String], isClusterWide: Bool, probes: Bool) {
        self.targets = targets
        self.isClusterWide = isClusterWide
        self.probes = probes
    }

    /// Looks for causes. It changes nothing in the cluster.
    /// - Throws: `CommandError` or `CommandFailures` if the subject does not exist, or nothing could be read.
    package func explain(in session: Session) async throws -> Explanation {
        let evidence = try await Evidence(session, probes: self.probes, isClusterWide: self.isClusterWide)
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

    private func objects(_ investigation: Investigation) async throws -> Explanation {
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
        var report = Explanation(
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

    private func scan(_ investigation: Investigation) async throws -> Explanation {
        let evidence = investigation.evidence
        let session = evidence.session
        let checked =
            "nodes, workloads, pods, PVCs, Services but not all open ports, Ingresses, autoscalers, custom resources"
        var causes = await investigation.causes(of: evidence.list("nodes") ?? [])
        guard self.isClusterWide else {
            causes += try await Self.lossOfNamespace(evidence)
            causes += await investigation.scan(session.namespace)
            return Explanation(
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
        return Explanation(
            causes: causes,
            verdict: "Nothing is wrong in the cluster",
            checked: checked + ", APIServices"
        )
    }

    private func connection(_ investigation: Investigation) async throws -> Explanation {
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
        return Explanation(
            causes: cause.map { [$0] } ?? [],
            verdict: "Nothing in the cluster blocks a connection from \(source.title) to \(target)",
            checked: await connection.checks(for: host)
        )
    }
}
