internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl scale --replicas=3 deployment/web`.
struct ScaleCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Change the number of replicas of workloads."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var selectors: SelectorOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
    @Option(help: "The number of pods to run.") var replicas: Int32
    @Option(help: "Scale only if the current size matches.") var currentReplicas: Int32?
    @Option(help: "Time to wait until that many replicas exist; 0s not to wait.") var timeout = DurationArgument(
        seconds: 0
    )

    func run(_ session: Session) async throws {
        guard self.replicas >= 0 else {
            throw CommandError("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
        }
        var writer = try self.writer(session, manager: "kubectl")
        let count = try await ObjectSelection(
            arguments: self.targets,
            files: self.files,
            selectors: self.selectors.values
        )
        .forEach(session) { object in
            var request = object.request(.get)
            request.subresource = "scale"
            var patch: JSONValue = ["spec": ["replicas": .integer(Int64(self.replicas))]]
            if let expected = self.currentReplicas, expected >= 0 {
                let scale = AutoscalingV1.Scale(viewing: try await session.client.json(request))
                let current = scale.spec.replicas
                guard current == expected else {
                    throw CommandError("Expected replicas to be \(expected), was \(current)")
                }
                // The resource version makes sure that the scale which was checked is the one that is changed.
                patch[at: "metadata.resourceVersion"] = .string(scale.metadata.resourceVersion)
            }
            _ = try await writer.send(.patch(.merge), object, patch: patch, subresource: "scale")
            if let limit = self.timeout.limit, writer.dryRun == .off {
                let end: Void? = try await session.waiting(for: "\(object.title) to scale", limit: limit) {
                    [request, replicas] in
                    // The subresource cannot be watched.
                    while try await AutoscalingV1.Scale(viewing: session.client.json(request)).status.replicas
                        != replicas
                    {
                        try await SystemWallClock().sleep(for: .milliseconds(250))
                    }
                }
                guard end != nil else { throw CommandError.timedOut(on: object) }
            }
            var scaled = object
            if object.resource.schema != nil { scaled.json[at: "spec.replicas"] = patch[at: "spec.replicas"] }
            try writer.report(scaled, "scaled")
        }
        guard count > 0 else { throw CommandError("no objects passed to scale") }
    }
}
