internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl autoscale deployment web --max=5 --cpu-percent=80`.
struct AutoscaleCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "autoscale",
        abstract: "Create a HorizontalPodAutoscaler for a deployment, replica set, or stateful set."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
    @Option(name: .long, help: "The lower limit for the number of pods; by default the server's.") var min: Int32?
    @Option(name: .long, help: "The upper limit for the number of pods.") var max: Int32
    @Option(name: .long, help: "The target average CPU utilization, in percent of requests.") var cpuPercent: Int32?
    @Option(name: .long, help: "The autoscaler's name; by default that of its target.") var name: String?

    func run(_ session: Session) async throws {
        guard self.max >= 1 else {
            throw CommandError("--max=MAXPODS is required and must be at least 1, max: \(self.max)")
        }
        if let min = self.min, min > self.max {
            throw CommandError("--max=MAXPODS must be larger or equal to --min=MINPODS, max: \(self.max), min: \(min)")
        }
        var writer = try self.writer(session, manager: "kubectl-autoscale")
        try await ObjectSelection(arguments: self.targets, files: self.files).forEach(session) { target in
            var request = target.request(.get)
            request.subresource = "scale"
            guard try await session.find(request) != nil else {
                throw CommandError("cannot autoscale a \(target.resource.kind): it has no scale subresource")
            }
            let autoscaler = AutoscalingV1.HorizontalPodAutoscaler {
                $0.metadata.name = self.name ?? target.name
                $0.spec.scaleTargetRef.apiVersion = target.resource.groupVersionKind.apiVersion
                ($0.spec.scaleTargetRef.kind, $0.spec.scaleTargetRef.name) = (target.resource.kind, target.name)
                ($0.spec.minReplicas, $0.spec.maxReplicas) = (self.min, self.max)
                $0.spec.targetCPUUtilizationPercentage = self.cpuPercent
            }
            var object = try Manifest(JSONParser.parse(autoscaler.json()), source: "", .builtIn)
            if !writer.sendsNothing {
                object.json[at: "metadata.namespace"] = .string(target.namespace ?? session.namespace)
            }
            try writer.report(
                try await writer.send(.create, object),
                writer.sendsNothing ? "created" : "autoscaled",
                isTyped: true
            )
        }
    }
}
