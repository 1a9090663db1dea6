internal import ArgumentParser
internal import Documents
internal import KubernetesClient
internal import Linux

/// `mctl diff -f FILE`: what `apply` would change. Its exit status is 1 if there are differences, and 2 for an error.
struct DiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Show what apply would change.",
        discussion: "KUBECTL_EXTERNAL_DIFF names a program to run instead of diff -u -N."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var options: ApplyOptions
    @Option(help: "The name under which the changed fields would be owned.") var fieldManager: String?
    @Flag(help: "Compare managedFields too.") var showManagedFields = false

    func run() async throws {
        let status: Int32
        do {
            status = try self.compare(try await Session.with(self.global) { try await self.versions($0) })
        } catch {
            throw CommandError(CommandError.describe(error), exitCode: 2, prefix: "")
        }
        throw ExitCode(status)
    }

    /// Returns each object as it is, and as it would be; null stands for none.
    private func versions(_ session: Session) async throws -> [(object: Manifest, sides: [JSONValue])] {
        try self.options.check()
        var failures: [any Error] = []
        let manifests = try await self.files.read(session, selector: self.options.selector, failures: &failures)
        try failures.throwAll()
        let writer = ObjectWriter(session: session, manager: self.fieldManager ?? self.options.manager, dryRun: .server)
        var result: [(object: Manifest, sides: [JSONValue])] = []
        for var manifest in manifests {
            let live = try await manifest.live(in: session)
            if self.options.serverSide {
                manifest = try await self.options.send(manifest, by: writer)
            } else if let live {
                // The annotation of the last applied manifest stays as it is, or it would repeat every difference.
                if !manifest.json.has("metadata.annotations") { manifest.json[at: "metadata.annotations"] = [:] }
                let patch = manifest.patch(for: live)
                manifest = try await writer.send(.patch(patch.type), live, patch: patch.json)
            } else {
                manifest = try await writer.send(.create, manifest)
            }
            result.append((manifest, [live?.json ?? .null, manifest.json]))
        }
        return result + (try await self.options.leftovers(beside: manifests, session)).map { ($0, [$0.json, .null]) }
    }

    private func compare(_ versions: [(object: Manifest, sides: [JSONValue])]) throws -> Int32 {
        let words = (CurrentProcess.environment("KUBECTL_EXTERNAL_DIFF")?.nonEmpty ?? "diff -u -N").parts(" ")
        guard let program = words.first.flatMap(UserProgram.init) else {
            throw CommandError("\(words.first ?? "diff") is not on the PATH")
        }
        let directories = ["LIVE", "MERGED"].map {
            "\(CurrentProcess.temporaryDirectory)/\($0)-\(UInt64.random(in: 0 ... .max))"
        }
        defer { for directory in directories { try? Files.removeTree(directory) } }
        for directory in directories { try Files.makeRestricted(directory) }
        for (object, sides) in versions {
            let resource = object.resource
            let parts =
                (resource.group.isEmpty ? [] : [resource.group]) + [
                    resource.version, resource.kind, object.namespace ?? "", object.name,
                ]
            let name = parts.joined(separator: ".").replacing("/", with: "_")
            for (directory, side) in zip(directories, resource.objectPrefix == "secret" ? Self.masked(sides) : sides) {
                var printer = ObjectPrinter(format: .yaml)
                printer.showsManagedFields = self.showManagedFields
                try Files.write(side == .null ? [] : Array(try printer.text(side).utf8), to: "\(directory)/\(name)")
            }
        }
        return try program.run(words.dropFirst() + directories)
    }

    /// Hides a Secret's values, also those in its last applied manifest, and shows only which of them differ.
    private static func masked(_ sides: [JSONValue]) -> [JSONValue] {
        zip(sides, zip(sides.reversed(), ["before", "after"])).map { side, opposite in
            var result = side
            for member in side.members("data") {
                let differs = opposite.0[at: "data", key: member.key] ?? member.value != member.value
                result[at: "data", key: member.key] = .string(differs ? "*** (\(opposite.1))" : "***")
            }
            result[at: "metadata.annotations", key: Manifest.lastAppliedKey]? = "***"
            return result
        }
    }
}
