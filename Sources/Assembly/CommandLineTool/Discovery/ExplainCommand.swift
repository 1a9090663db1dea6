internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl explain TYPE[.FIELD…]`, from the server's OpenAPI v3 document.
struct ExplainCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "explain",
        abstract: "Describe the fields of a resource."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Argument(help: "TYPE, or a field such as pod.spec.containers.") var subject: String
    @Option(help: "The group and version, such as apps/v1; by default the preferred one.") var apiVersion: String?
    @Flag(name: [.customShort("R"), .long], help: "List the fields of the fields too, without descriptions.")
    var recursive = false
    @Option(help: "With --recursive, the number of levels to list; 0 for all.") var maxDepth = 0

    func run(_ session: Session) async throws {
        guard self.maxDepth >= 0 else { throw CommandError("--max-depth must be non-negative") }
        guard self.maxDepth == 0 || self.recursive else { throw CommandError("--max-depth requires --recursive") }
        let all = try await session.discover().resources
        let served = ServedResources(
            resources: all.filter { self.apiVersion == nil || $0.groupVersionKind.apiVersion == self.apiVersion }
        )
        let parts = self.subject.parts(".")
        // The name of a group may stand between the type and the fields.
        let length =
            parts.indices.dropFirst().last { end in
                (try? served.resource(named: parts[...end].joined(separator: ".")))?.group
                    == parts[1...end].joined(separator: ".")
            }.map { $0 + 1 } ?? 1
        let resource = try served.resource(named: parts.prefix(length).joined(separator: "."))
        let path = "/openapi/v3/\(resource.group.isEmpty ? "api" : "apis")/\(resource.groupVersionKind.apiVersion)"
        let schemas = try await session.client.json(APIRequest(path: path))[at: "components.schemas"] ?? .null
        let explanation = SchemaExplanation(
            schemas: schemas,
            isRecursive: self.recursive,
            levels: self.maxDepth > 0 ? self.maxDepth : .max
        )
        let head =
            (resource.group.isEmpty ? [] : ["GROUP:      \(resource.group)"]) + [
                "KIND:       \(resource.kind)", "VERSION:    \(resource.version)", "",
            ]
        session.terminal.write(lines: head)
        session.terminal.write(lines: [try explanation.text(of: resource, fields: Array(parts.dropFirst(length)))])
    }
}
