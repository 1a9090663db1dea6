internal import KubernetesClient

/// A resource type and object names given on the command line.
struct ResourceReference: Hashable, Sendable {
    var resource: ServedResource
    /// The objects' names; empty means all objects of the kind.
    var names: [String]

    /// Reads `pods`, `po,svc`, `deploy/web svc/web`, `pod a b`, `deployments.apps`, `all`.
    ///
    /// - Throws: `CommandError` in kubectl's words.
    static func parse(_ arguments: [String], in served: ServedResources) throws -> [ResourceReference] {
        guard let first = arguments.first else {
            throw CommandError("Required resource not specified.")
        }
        if arguments.contains(where: { $0.contains("/") }) {
            return try arguments.map { try Self.pair($0, in: served) }
        }
        let resources = try first.split(separator: ",", omittingEmptySubsequences: false).flatMap {
            try served.resources(named: String($0))
        }
        let names = Array(arguments.dropFirst())
        guard !names.contains("") else { throw CommandError("resource name may not be empty") }
        return resources.map { ResourceReference(resource: $0, names: names) }
    }

    private static func pair(_ argument: String, in served: ServedResources) throws -> ResourceReference {
        let parts = argument.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard parts.count > 1 else {
            throw CommandError(
                "there is no need to specify a resource type as a separate argument when passing arguments in "
                    + "resource/name form (e.g. '\(ClientProgram.name) get resource/<resource_name>' instead of "
                    + "'\(ClientProgram.name) get resource resource/<resource_name>'"
            )
        }
        guard parts.count == 2 else {
            throw CommandError("arguments in resource/name form may not have more than one slash")
        }
        guard !parts[0].isEmpty, !parts[1].isEmpty, !parts[0].contains(",") else {
            throw CommandError("arguments in resource/name form must have a single resource and name")
        }
        return ResourceReference(resource: try served.resource(named: parts[0]), names: [parts[1]])
    }
}
