internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl port-forward TYPE/NAME [LOCAL:]REMOTE …`.
struct PortForwardCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "port-forward",
        abstract: "Reach the ports of a pod through ports of this machine."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var wait: PodWaitOptions
    @Argument(help: "POD or TYPE/NAME, and [LOCAL:]REMOTE ports") var arguments: [String] = []
    @Option(name: .long, help: "The local IP addresses to bind, or localhost, with commas between them.")
    var address: [String] = []

    func run(_ session: Session) async throws {
        guard self.arguments.count >= 2 else {
            throw CommandError.usage(
                "TYPE/NAME and list of ports are required for port-forward",
                of: "port-forward"
            )
        }
        let timeout = try self.wait.timeout(of: "port-forward")
        let target = try await PodTarget(self.arguments[0], session)
        var pod = try await target.pod(for: .attaching, timeout: timeout, failure: "cannot attach to", session).pod
        var names = PortNames(pod: pod)
        if target.object.schema == CoreV1.Service.schema {
            names.service = CoreV1.Service(underlying: target.object)
        }
        let ports = try names.resolve(Array(self.arguments.dropFirst()))
        pod = try await session.client.get(namespace: pod.metadata.namespace, name: pod.metadata.name)
        guard pod.status.phase == .running else {
            throw CommandError(
                "unable to forward port because pod is not running. Current status=\(pod.status.phase)"
            )
        }
        let addresses = try ListenAddress.parse(self.addresses)
        let mappings = try ports.map { try PortMapping($0) }
        let forwarder = try await PortForwarder.connect(to: pod, session)
        try await forwarder.run(try await PortListeners(mappings, on: addresses, session.terminal))
    }

    private var addresses: [String] {
        let given = self.address.flatMap { $0.split(separator: ",").map(String.init) }
        return given.isEmpty ? ["localhost"] : given
    }
}
