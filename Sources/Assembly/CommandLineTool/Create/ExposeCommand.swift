internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl expose TYPE NAME`: a Service for the pods of a workload.
struct ExposeCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "expose",
        abstract: "Create a Service for a workload, a pod or another Service."
    )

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
            var content = CoreV1.Service()
            content.spec.selector = try self.podLabels(of: target)
            content.spec.ports = try self.ports(of: target)
            content.spec.type = CoreV1.ServiceType(rawValue: self.type)
            content.spec.clusterIP = self.clusterIp
            content.spec.externalIPs = self.externalIp
            content.spec.loadBalancerIP = self.loadBalancerIp
            content.spec.sessionAffinity = CoreV1.ServiceAffinity(rawValue: self.sessionAffinity)
            content.metadata.labels = try self.labels?.parts(",").pairs(of: "--labels") ?? target.metadata.labels
            if target.namespace != session.namespace { content.metadata.namespace = target.namespace ?? "" }
            let service = try Manifest(new: content, named: self.name ?? String(target.name.prefix(63)), in: session)
            try writer.report(
                try await writer.create(generated: self.patch.apply(to: service), savesConfig: self.saveConfig),
                "exposed",
                isTyped: writer.sendsNothing
            )
        }
    }

    private func podLabels(of target: Manifest) throws -> [String: String] {
        let resource = target.resource
        var own = MetaV1.LabelSelector()
        switch resource.kind {
        case "Pod": own.matchLabels = target.metadata.labels
        case "Service": own.matchLabels = CoreV1.Service(viewing: target.json).spec.selector
        case "ReplicationController": own.matchLabels = CoreV1.ReplicationController(viewing: target.json).spec.selector
        case "Deployment", "ReplicaSet": own = target.asDeployment.spec.selector ?? own
        default:
            throw CommandError("cannot expose a \(resource.kind)\(resource.group.isEmpty ? "" : ".")\(resource.group)")
        }
        if let selector = self.selector?.nonEmpty { return try selector.selectorLabels(of: "--selector") }
        guard !own.matchLabels.isEmpty, own.matchExpressions.isEmpty else {
            throw CommandError("the pods of \(target.title) cannot be selected by labels alone: give a --selector")
        }
        return own.matchLabels
    }

    private func ports(of target: Manifest) throws -> [CoreV1.ServicePort] {
        let pod = target.resource.kind == "Pod" ? CoreV1.Pod(viewing: target.json).spec : nil
        let containers = (pod ?? target.asDeployment.spec.template.spec).containers
        var known = containers.flatMap(\.ports).map { (number: "\($0.containerPort)", transport: $0.protocol) }
        known += CoreV1.Service(viewing: target.json).spec.ports.map { ("\($0.port)", $0.protocol) }
        let numbers = self.port?.parts(",") ?? known.map(\.number).distinct
        guard !numbers.isEmpty || self.clusterIp == "None" else {
            throw CommandError("couldn't find port via --port flag or introspection")
        }
        return try numbers.enumerated().flatMap { place, number in
            guard let port = Int32(number) else { throw CommandError("--port \(number) is not a number") }
            let declared = known.filter { $0.number == number }.map(\.transport.rawValue).distinct
            let transports = self.transport.map { [$0] } ?? declared
            let target = IntStr.IntOrString(numberOrName: self.targetPort ?? number)
            return (transports.isEmpty ? ["TCP"] : transports).map { transport -> CoreV1.ServicePort in
                let name =
                    transports.count > 1
                    ? "port-\(place + 1)-\(transport.lowercased())" : numbers.count > 1 ? "port-\(place + 1)" : ""
                return .init(name: name, protocol: .init(rawValue: transport), port: port, targetPort: target)
            }
        }
    }
}
