internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl top node [NAME | -l label]`.
struct TopNodeCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Show how much CPU and memory each node uses.",
        aliases: ["nodes", "no"]
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var options: TopOptions
    @Flag(name: .long, help: "Measure usage against node capacity instead of allocatable.") var showCapacity = false

    func run(_ session: Session) async throws {
        try self.options.check("node")
        try await self.options.show(in: session) { try await self.table(session).text }
    }

    private func table(_ session: Session) async throws -> UsageTable {
        let metrics = try await self.options.metrics(
            MetricsV1.NodeMetrics.self,
            or: MetricsV1beta1.NodeMetrics.self,
            session
        )
        guard !metrics.isEmpty else { throw CommandError("metrics not available yet") }
        let nodes = try await self.options.fetch(CoreV1.Node.self, session)
        var table = UsageTable()
        if !self.options.noHeaders { table.add(["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"]) }
        let usages = metrics.map { (name: $0.metadata.name, amounts: UsageAmounts($0.usage)) }
            .sorted { $0.name < $1.name }
        for usage in UsageOrder.sorted(usages, by: self.options.order, \.amounts) {
            let node = nodes.first { $0.metadata.name == usage.name }
            let available = self.showCapacity ? node?.status.capacity : node?.status.allocatable
            table.add([usage.name] + usage.amounts.cells(of: available ?? [:]))
        }
        let known = Set(usages.map(\.name))
        for node in nodes where !known.contains(node.metadata.name) {
            table.add([node.metadata.name] + Array(repeating: "<unknown>", count: 4))
        }
        return table
    }
}
