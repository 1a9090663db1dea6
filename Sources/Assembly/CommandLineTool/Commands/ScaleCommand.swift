internal import ArgumentParser
internal import Documents
internal import KubernetesClient

/// `mctl scale --replicas=3 deployment/web`.
struct ScaleCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Set a new size for a deployment, replica set, or stateful set."
    )

    @OptionGroup var global: GlobalOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String]
    @Option(name: .long, help: "The new desired number of replicas.") var replicas: Int32
    @Option(name: .long, help: "Scale only if the current size matches.") var currentReplicas: Int32?

    func run(_ session: Session) async throws {
        guard self.replicas >= 0 else {
            throw CommandError("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
        }
        var failures: [any Error] = []
        for reference in try ResourceReference.parse(self.targets, in: try await session.discover()) {
            guard !reference.names.isEmpty else {
                throw CommandError("resource(s) were provided, but no name was specified")
            }
            for name in reference.names {
                do {
                    try await self.scale(reference.resource, name: name, in: session)
                } catch {
                    failures.append(error)
                }
            }
        }
        if !failures.isEmpty { throw CommandFailures(failures) }
    }

    private func scale(_ resource: ServedResource, name: String, in session: Session) async throws {
        let namespace = resource.isNamespaced ? session.namespace : nil
        func request(_ verb: APIVerb) -> APIRequest {
            APIRequest(verb, resource.groupVersionResource, namespace: namespace, name: name, subresource: "scale")
        }
        var patch: JSONObject = ["spec": ["replicas": .integer(Int64(self.replicas))]]
        if let expected = self.currentReplicas {
            let scale = try await session.client.json(request(.get))
            let current = scale["spec"]?["replicas"]?.integer ?? 0
            guard current == expected else {
                throw CommandError("Expected replicas to be \(expected), was \(current)")
            }
            // The resource version makes sure that the scale which was checked is the one that is changed.
            patch["metadata"] = ["resourceVersion": scale["metadata"]?["resourceVersion"] ?? .null]
        }
        _ = try await session.send(.object(patch), request(.patch(.merge)))
        session.terminal.write("\(resource.objectPrefix)/\(name) scaled\n")
    }
}
