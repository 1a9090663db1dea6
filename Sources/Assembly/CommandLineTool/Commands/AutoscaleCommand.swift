internal import ArgumentParser
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl autoscale deployment web --max=5 --cpu-percent=80`.
struct AutoscaleCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "autoscale",
        abstract: "Create a HorizontalPodAutoscaler for a deployment, replica set, or stateful set."
    )

    @OptionGroup var global: GlobalOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String]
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
        for reference in try ResourceReference.parse(self.targets, in: try await session.discover()) {
            guard !reference.names.isEmpty else {
                throw CommandError("resource(s) were provided, but no name was specified")
            }
            for name in reference.names { try await self.autoscale(reference.resource, name: name, in: session) }
        }
    }

    private func autoscale(_ resource: ServedResource, name: String, in session: Session) async throws {
        let namespace = resource.isNamespaced ? session.namespace : nil
        var request = APIRequest(.get, resource.groupVersionResource, namespace: namespace, name: name)
        _ = try await session.client.json(request)
        request.subresource = "scale"
        guard try await session.find(request) != nil else {
            throw CommandError("cannot autoscale a \(resource.kind): it has no scale subresource")
        }
        let autoscaler = AutoscalingV1.HorizontalPodAutoscaler {
            ($0.metadata.namespace, $0.metadata.name) = (session.namespace, self.name ?? name)
            $0.spec.scaleTargetRef.apiVersion = resource.groupVersionKind.apiVersion
            ($0.spec.scaleTargetRef.kind, $0.spec.scaleTargetRef.name) = (resource.kind, name)
            ($0.spec.minReplicas, $0.spec.maxReplicas) = (self.min, self.max)
            $0.spec.targetCPUUtilizationPercentage = self.cpuPercent
        }
        try await session.client.create(autoscaler)
        session.terminal.write("horizontalpodautoscaler.autoscaling/\(autoscaler.metadata.name) autoscaled\n")
    }
}
