internal import ArgumentParser
internal import Core
internal import KubernetesAPI
internal import Proxy

/// The flags of a cluster that other machines join.
struct MultiNodeFlags: ParsableArguments {
    @Option(help: "HOST[:PORT] of a load balancer for the API servers; none is needed.")
    var controlPlaneEndpoint: ControlPlaneEndpoint?
    @Option(help: "A free IP on the control planes' link. A healthy one holds it, for clients outside the cluster.")
    var controlPlaneVip: String?
    @Option(help: "Further DNS names and IPs for the API server's certificate, separated by commas.")
    var apiserverCertExtraSans = ""
    @Option(
        help: """
            Pod network between nodes: routes (one link), vxlan (UDP port 8472), auto (routes where possible), \
            wireguard (UDP port 51820), or none (a CNI provider of your own, configured in /etc/cni/net.d).
            """,
        transform: { text in
            guard let backend = PodRouter.Backend(rawValue: text) else {
                throw ValidationError("use auto, routes, vxlan, wireguard or none")
            }
            return backend
        }
    )
    var networkBackend = PodRouter.Backend.auto
    @Flag(help: "Encrypt the pod network between nodes: --network-backend wireguard.") var networkEncryption = false
    @Option(help: "Phases to skip, separated by commas: \(Self.phaseNames).")
    var skipPhases = ""

    private static var phaseNames: String { InitPhase.allCases.map(\.rawValue).joined(separator: ", ") }

    func apply(to options: inout ClusterOptions) throws {
        options.endpoint = self.controlPlaneEndpoint
        options.networkBackend = self.networkBackend
        options.virtualIP = try self.controlPlaneVip.map { text in
            guard let address = IPAddress(text), options.families.contains(address.family), address.isGlobalUnicast,
                !options.nodeAddresses.contains(address)
            else {
                throw BootstrapError(
                    .badOption,
                    "--control-plane-vip \(text) is not a free IP of the cluster's families"
                )
            }
            return address
        }
        if options.role == .controlPlane, options.endpoint == nil {
            let host = options.virtualIP?.description ?? options.nodeAddress
            options.endpoint = ControlPlaneEndpoint(host: host, port: options.securePort)
        }
        options.extraServerNames = try self.apiserverCertExtraSans.lowercased().split(separator: ",").map { part in
            let name = String(part)
            if let address = IPAddress(name) { return address.description }
            guard NameRules.dnsSubdomain(String(name.trimmingPrefix("*."))).isEmpty else {
                throw BootstrapError(.badOption, "--apiserver-cert-extra-sans: \(name) is no DNS name and no IP")
            }
            return name
        }
        for name in self.skipPhases.split(separator: ",") {
            guard let phases = name == "addon" ? [.dns, .proxy] : InitPhase(rawValue: String(name)).map({ [$0] }) else {
                throw BootstrapError(.badOption, "--skip-phases: \(name) cannot be skipped, only \(Self.phaseNames)")
            }
            options.skippedPhases.formUnion(phases)
        }
        if options.skippedPhases.contains(.preflight) { options.ignoredChecks.insert("all") }
    }
}
