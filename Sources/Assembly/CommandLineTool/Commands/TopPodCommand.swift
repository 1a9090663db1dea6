internal import ArgumentParser
internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl top pod [NAME | -l label]`.
struct TopPodCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "pod",
        abstract: "Show how much CPU and memory each pod uses.",
        aliases: ["pods", "po"]
    )
    /// The time a pod may lack metrics before that is reported as an error.
    private static let delay = Duration.seconds(120)

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var options: TopOptions
    @Option(name: .long, help: "A field selector, such as spec.nodeName=node-1.") var fieldSelector = ""
    @Flag(name: [.customShort("A"), .long], help: "List across all namespaces.") var allNamespaces = false
    @Flag(name: .long, help: "Give each container a row of its own.") var containers = false
    @Flag(name: .long, help: "End the table with a row of totals.") var sum = false

    private var selection: ListOptions {
        ListOptions(labelSelector: self.options.selector, fieldSelector: self.fieldSelector)
    }

    func run(_ session: Session) async throws {
        try self.options.check("pod", fieldSelector: self.fieldSelector)
        try await self.options.show(in: session) {
            let pods = try await self.metrics(session)
            guard pods.isEmpty, !self.options.watch else { return self.table(pods).text }
            try await self.sayNothingFound(session)
            return ""
        }
    }

    private func metrics(_ session: Session) async throws -> [MetricsV1.PodMetrics] {
        let namespace = self.allNamespaces ? nil : session.namespace
        let metrics = try await self.options.metrics(
            MetricsV1.PodMetrics.self,
            or: MetricsV1beta1.PodMetrics.self,
            namespace: namespace,
            session
        )
        guard !metrics.isEmpty, !self.fieldSelector.isEmpty else { return metrics }
        // The selector is about the fields of pods, such as their node, which their metrics do not have.
        let pods = try await session.client.list(CoreV1.Pod.self, namespace: namespace, self.selection).items
        let selected = Set(pods.map(\.key))
        return metrics.filter { selected.contains(ObjectKey($0.metadata)) }
    }

    private func table(_ pods: [MetricsV1.PodMetrics]) -> UsageTable {
        let place = self.place("NAMESPACE", "POD")
        var table = UsageTable()
        if !self.options.noHeaders { table.add(place + ["NAME", "CPU(cores)", "MEMORY(bytes)"]) }
        let usages = pods.map { (pod: $0, amounts: UsageAmounts(sumOf: $0.containers)) }.sorted {
            Self.sortKey($0.pod.metadata) < Self.sortKey($1.pod.metadata)
        }
        for usage in UsageOrder.sorted(usages, by: self.options.order, \.amounts) {
            let metadata = usage.pod.metadata
            for row in self.containers ? self.rows(of: usage.pod) : [(metadata.name, usage.amounts)] {
                table.add(self.place(metadata.namespace, metadata.name) + [row.name] + row.amounts.cells)
            }
        }
        if self.sum {
            let blanks = place.map { _ in "" } + [""]
            table.add(blanks + ["________", "________"])
            table.add(blanks + usages.reduce(UsageAmounts()) { $0 + $1.amounts }.cells)
        }
        return table
    }

    private static func sortKey(_ metadata: MetaV1.ObjectMeta) -> (String, String) {
        (metadata.namespace, metadata.name)
    }

    /// The namespace and pod columns that precede a row's name.
    private func place(_ namespace: String, _ pod: String) -> [String] {
        (self.allNamespaces ? [namespace] : []) + (self.containers ? [pod] : [])
    }

    private func rows(of pod: MetricsV1.PodMetrics) -> [(name: String, amounts: UsageAmounts)] {
        let rows = pod.containers.map { (name: $0.name, amounts: UsageAmounts($0.usage)) }.sorted { $0.name < $1.name }
        return UsageOrder.sorted(rows, by: self.options.order, \.amounts)
    }

    /// Explains an empty result: either there are no pods, or they have no metrics yet.
    private func sayNothingFound(_ session: Session) async throws {
        let pods = try await session.client.list(CoreV1.Pod.self, namespace: session.namespace, self.selection).items
        guard !pods.isEmpty else {
            let place = self.allNamespaces ? "" : " in \(session.namespace) namespace."
            return session.terminal.writeError("No resources found\(place)\n")
        }
        let now = SystemWallClock().now()
        for pod in pods.map(\.metadata) {
            let age = now - pod.creationTimestamp.instant
            guard age > Self.delay else { continue }
            let text = DurationText.encode(nanoseconds: age.nanoseconds)
            throw CommandError("Metrics not available for pod \(pod.namespace)/\(pod.name), age: \(text)")
        }
        throw CommandError("metrics not available yet")
    }
}
