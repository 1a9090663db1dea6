internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl api-resources`.
struct APIResourcesCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "api-resources",
        abstract: "List the resources that the server has."
    )

    enum Format: String, CaseIterable, ExpressibleByArgument { case name, wide }
    enum Order: String, CaseIterable, ExpressibleByArgument { case name, kind }

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Option(name: .shortAndLong, help: "Output format.") var output: Format?
    @Option(help: "List only the resources of this API group.") var apiGroup: String?
    @Flag(inversion: .prefixedNo, help: "List only the resources that lie in namespaces, or only the others.")
    var namespaced: Bool?
    @Option(help: "List only the resources that have these verbs.") var verbs: [String] = []
    @Option(help: "List only the resources of these categories.") var categories: [String] = []
    @Option(help: "The column to sort by; by default the API group.") var sortBy: Order?
    @Flag(help: "Leave out the column titles.") var noHeaders = false

    func run(_ session: Session) async throws {
        func key(_ resource: ServedResource) -> String {
            (self.sortBy == nil ? resource.group : self.sortBy == .kind ? resource.kind : "") + " " + resource.plural
        }
        let resources = try await session.discover().preferred.filter(self.isWanted).sorted { key($0) < key($1) }
        guard self.output != .name else {
            return session.terminal.write(lines: resources.map(\.groupResource.description))
        }
        let titles = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", "VERBS", "CATEGORIES"]
        let rows = resources.map {
            [
                [$0.plural], $0.shortNames, [$0.groupVersionKind.apiVersion], ["\($0.isNamespaced)"], [$0.kind],
                $0.verbs, $0.categories,
            ].map { $0.joined(separator: ",") }
        }
        let width = self.output == .wide ? titles.count : 5
        session.terminal.write(
            TabWriter.table.format(rows: ((self.noHeaders ? [] : [titles]) + rows).map { Array($0.prefix(width)) })
        )
    }

    private func isWanted(_ resource: ServedResource) -> Bool {
        guard self.apiGroup ?? resource.group == resource.group, self.namespaced != !resource.isNamespaced else {
            return false
        }
        return self.verbs.splitAtCommas.allSatisfy(resource.verbs.contains)
            && self.categories.splitAtCommas.allSatisfy(resource.categories.contains)
    }
}

/// `mctl api-versions`.
struct APIVersionsCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "api-versions",
        abstract: "List the server's API groups with their versions."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions

    func run(_ session: Session) async throws {
        let groups = MetaV1.APIGroupList(viewing: try await session.client.json(APIRequest(path: "/apis"))).groups
        session.terminal.write(lines: (groups.flatMap(\.versions).map(\.groupVersion) + ["v1"]).sorted())
    }
}
