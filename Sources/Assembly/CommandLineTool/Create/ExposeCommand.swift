internal import ArgumentParser
internal import Documents
internal import KubernetesClient

/// `mctl expose TYPE NAME`: a Service for the pods of a workload.
struct ExposeCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "expose",
        abstract: "Create a Service for a workload, a pod or another Service."
    )
    /// The place of the labels that select each kind's pods.
    private static let selectors = [
        "Pod": "metadata.labels", "Service": "spec.selector", "ReplicationController": "spec.selector",
        "Deployment": "spec.selector.matchLabels", "ReplicaSet": "spec.selector.matchLabels",
    ]

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var patch: OverrideOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
    @Option(help: "The Service's name; by default the object's.") var name: String?
    @Option(help: "The Service's port; by default all ports of the object.") var port: String?
    @Option(help: "The number or name of the containers' port; by default the same.") var targetPort: String?
    @Option(name: .customLong("protocol"), help: "TCP, UDP or SCTP.") var transport: String?
    @Option(help: "ClusterIP, NodePort or LoadBalancer.") var type = ""
    @Option(help: "The labels of the pods; by default the object's selector.") var selector: String?
    @Option(name: .shortAndLong, help: "The Service's labels; by default the object's.") var labels: String?
    @Option(help: "The cluster IP, or None for a headless Service.") var clusterIp = ""
    @Option(help: "An external IP at which nodes accept its traffic.") var externalIp: [String] = []
    @Option(help: "The address to ask the load balancer for.") var loadBalancerIp = ""
    @Option(help: "None or ClientIP.") var sessionAffinity = ""
    @Flag(help: "Record the manifest in the object, for a later apply.") var saveConfig = false

    func run(_ session: Session) async throws {
        var writer = try self.writer(session, manager: "kubectl-expose")
        try await ObjectSelection(arguments: self.targets, files: self.files).forEach(session) { target in
            let spec: JSONValue = [
                "selector": try self.podLabels(of: target), "ports": .array(try self.ports(of: target.json)),
                "type": .string(self.type), "clusterIP": .string(self.clusterIp),
                "externalIPs": JSONValue(strings: self.externalIp), "loadBalancerIP": .string(self.loadBalancerIp),
                "sessionAffinity": .string(self.sessionAffinity),
            ]
            var content: JSONValue = ["spec": spec]
            content[at: "metadata.labels"] =
                try self.labels?.parts(",").pairs(of: "--labels") ?? target.json[at: "metadata.labels"]
            if target.namespace != session.namespace {
                content[at: "metadata.namespace"] = JSONValue(text: target.namespace)
            }
            let service = try Manifest(
                new: "services",
                named: self.name ?? String(target.name.prefix(63)),
                content: content,
                in: session
            )
            try writer.report(
                try await writer.create(generated: self.patch.apply(to: service), savesConfig: self.saveConfig),
                "exposed",
                isTyped: writer.sendsNothing
            )
        }
    }

    private func podLabels(of target: Manifest) throws -> JSONValue {
        let resource = target.resource
        guard let path = Self.selectors[resource.kind] else {
            throw CommandError("cannot expose a \(resource.kind)\(resource.group.isEmpty ? "" : ".")\(resource.group)")
        }
        if let selector = self.selector?.nonEmpty { return try selector.selectorLabels(of: "--selector") }
        guard let labels = target.json[at: path], target.json.list("spec.selector.matchExpressions").isEmpty else {
            throw CommandError("the pods of \(target.title) cannot be selected by labels alone: give a --selector")
        }
        return labels
    }

    private func ports(of object: JSONValue) throws -> [JSONValue] {
        let containers = object.list("spec.containers") + object.list("spec.template.spec.containers")
        let known = (containers.flatMap { $0.list("ports") } + object.list("spec.ports")).map {
            (number: ($0["containerPort"] ?? $0["port"])?.plainText ?? "", transport: $0.text("protocol"))
        }
        let numbers = self.port?.parts(",") ?? known.map(\.number).distinct
        guard !numbers.isEmpty || self.clusterIp == "None" else {
            throw CommandError("couldn't find port via --port flag or introspection")
        }
        return try numbers.enumerated().flatMap { place, number in
            guard Int32(number) != nil else { throw CommandError("--port \(number) is not a number") }
            let transports =
                self.transport.map { [$0] } ?? known.filter { $0.number == number }.map(\.transport).distinct
            return (transports.isEmpty ? ["TCP"] : transports).map { transport -> JSONValue in
                let name =
                    transports.count > 1
                    ? "port-\(place + 1)-\(transport.lowercased())" : numbers.count > 1 ? "port-\(place + 1)" : ""
                return [
                    "name": .string(name), "protocol": .string(transport), "port": JSONValue(numberOrText: number),
                    "targetPort": JSONValue(numberOrText: self.targetPort ?? number),
                ]
            }
        }
    }
}
