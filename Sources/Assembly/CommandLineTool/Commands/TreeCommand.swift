internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesClient

/// `mctl tree TYPE/NAME`: an object among its owners and dependents.
struct TreeCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "tree",
        abstract: "Show an object's owners and all that it owns."
    )
    private static let depthMax = 64

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String]

    func run(_ session: Session) async throws {
        var subjects: [Manifest] = []
        try await ObjectSelection(arguments: self.targets, listsByDefault: true).forEach(session) {
            subjects.append($0)
        }
        guard !subjects.isEmpty else { return session.sayNothingFound(inNamespace: true) }
        let all = try await Self.everything(
            in: subjects.allSatisfy(\.resource.isNamespaced) ? session.namespace : nil,
            session
        )
        let byUID = TextMap(all.map { ($0.uid, $0) })
        var dependents = TextMap<[Manifest]>()
        for object in all { for uid in object.ownerUIDs { dependents[uid, default: []].append(object) } }
        var rows = [["NAME", "READY", "STATUS", "AGE"]]
        for subject in subjects {
            var line = [subject]
            while let owner = line[0].ownerUIDs.compactMap({ byUID[$0] }).first,
                !line.contains(where: { $0.uid == owner.uid })
            { line.insert(owner, at: 0) }
            var shown = TextSet()
            func add(_ object: Manifest, branch: String, indent: String, depth: Int) async throws {
                guard depth < Self.depthMax, shown.insert(object.uid).inserted else { return }
                rows.append([branch + object.title] + (try await Self.cells(of: object, session)))
                let below =
                    depth + 1 < line.count
                    ? [line[depth + 1]] : (dependents[object.uid] ?? []).sorted { $0.title < $1.title }
                for (place, next) in below.enumerated() {
                    let isLast = place == below.count - 1
                    try await add(
                        next,
                        branch: indent + (isLast ? "└─ " : "├─ "),
                        indent: indent + (isLast ? "   " : "│  "),
                        depth: depth + 1
                    )
                }
            }
            try await add(line[0], branch: "", indent: "", depth: 0)
        }
        session.terminal.write(TerminalStyle.harmless(TabWriter.table.format(rows: rows)))
    }

    /// Returns the metadata of all objects that the user may list, and names the resources that are missing from it.
    private static func everything(in namespace: String?, _ session: Session) async throws -> [Manifest] {
        let resources = try await session.discover().preferred.filter {
            $0.verbs.contains("watch") && $0.kind != "Event"
        }
        var objects = [Manifest]()
        var unread = [String]()
        await withTaskGroup(of: (ServedResource, [Manifest]?).self) { group in
            for resource in resources {
                group.addTask { (resource, try? await session.metadata(of: resource, namespace: namespace)) }
            }
            for await (resource, list) in group {
                if list == nil { unread.append(resource.plural) }
                objects += list ?? []
            }
        }
        if !unread.isEmpty {
            session.terminal.writeError(
                "Warning: these could not be listed: \(unread.sorted().joined(separator: ", "))\n"
            )
        }
        return objects
    }

    /// Returns an object's cells in the server's columns Ready, Status and Age.
    private static func cells(of object: Manifest, _ session: Session) async throws -> [String] {
        var request = object.request(.get)
        request.accept = ObjectTable.accepted
        let table = try await session.find(request).map { ObjectTable($0, now: SystemWallClock().now()) }
        let cells = zip(table?.columns ?? [], table?.rows.first?.cells ?? [])
        return ["Ready", "Status", "Age"].map { name in cells.first { $0.0.name == name }?.1.plainText ?? "-" }
    }
}
