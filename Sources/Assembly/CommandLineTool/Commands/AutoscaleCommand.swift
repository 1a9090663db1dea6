internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl autoscale deployment web --max=5 --cpu=80%`.
struct AutoscaleCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "autoscale",
        abstract: "Give a workload a HorizontalPodAutoscaler, which scales it with its load."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
    @Option(name: .long, help: "The fewest replicas to keep; by default the server decides.") var min: Int32?
    @Option(name: .long, help: "The most replicas to run.") var max: Int32
    @Option(name: .long, help: "The target average CPU: 70% of the requests, or an amount (500m).") var cpu: String?
    @Option(name: .long, help: "The target average memory: 60%, or an amount (200Mi).") var memory: String?
    @Option(name: .long, help: .hidden) var cpuPercent: Int32?
    @Option(name: .long, help: "The autoscaler's name; by default that of its target.") var name: String?

    func run(_ session: Session) async throws {
        guard self.max >= 1 else {
            throw CommandError("--max=MAXPODS is required and must be at least 1, max: \(self.max)")
        }
        if let min = self.min, min > self.max {
            throw CommandError("--max=MAXPODS must be larger or equal to --min=MINPODS, max: \(self.max), min: \(min)")
        }
        let metrics = try self.metrics(session)
        var writer = try self.writer(session, manager: "kubectl-autoscale")
        try await ObjectSelection(arguments: self.targets, files: self.files).forEach(session) { target in
            var request = target.request(.get)
            request.subresource = "scale"
            guard try await session.find(request) != nil else {
                throw CommandError("cannot autoscale a \(target.resource.kind): it has no scale subresource")
            }
            var autoscaler = AutoscalingV2.HorizontalPodAutoscaler {
                $0.metadata.name = self.name ?? target.name
                $0.spec.scaleTargetRef.apiVersion = target.resource.groupVersionKind.apiVersion
                $0.spec.scaleTargetRef.kind = target.resource.kind
                $0.spec.scaleTargetRef.name = target.name
                $0.spec.minReplicas = self.min
                $0.spec.maxReplicas = self.max
                $0.spec.metrics = metrics
            }
            if !writer.sendsNothing || self.global.namespace != nil {
                autoscaler.metadata.namespace = target.namespace ?? session.namespace
            }
            try writer.report(
                try await writer.send(.create, Manifest(autoscaler)),
                writer.sendsNothing ? "created" : "autoscaled",
                isTyped: true
            )
        }
    }

    private func metrics(_ session: Session) throws -> [AutoscalingV2.MetricSpec] {
        var cpu = self.cpu
        if let percent = self.cpuPercent {
            session.terminal.writeError(
                "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format "
                    + "(e.g., '70%' for utilization or '500m' for milliCPU).\n"
            )
            guard cpu == nil else { throw CommandError("--cpu-percent and --cpu are mutually exclusive") }
            if percent > 0 { cpu = "\(percent)%" }
        }
        return try [("cpu", cpu, "m"), ("memory", self.memory, "Mi")].compactMap { name, text, unit in
            try text.map { try Self.metric(name, target: $0, unit: unit) }
        }
    }

    /// - Parameter unit: that of a plain number.
    private static func metric(_ name: String, target: String, unit: String) throws -> AutoscalingV2.MetricSpec {
        var source = AutoscalingV2.ResourceMetricSource { $0.name = CoreV1.ResourceName(rawValue: name) }
        if target.hasSuffix("%") {
            guard let percent = Int32(target.dropLast()), percent >= 0 else {
                throw CommandError("invalid percentage value: \(target.dropLast())")
            }
            source.target.type = "Utilization"
            source.target.averageUtilization = percent
        } else {
            guard let amount = try? Quantity(Double(target) == nil ? target : target + unit) else {
                throw CommandError("invalid resource \(name) value: \(target)")
            }
            source.target.type = "AverageValue"
            source.target.averageValue = Resource.Quantity { $0.string = amount.description }
        }
        return AutoscalingV2.MetricSpec {
            $0.type = .resource
            $0.resource = source
        }
    }
}
