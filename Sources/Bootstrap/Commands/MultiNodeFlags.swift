internal import ArgumentParser
internal import Proxy

/// The flags of a cluster that other machines join.
struct MultiNodeFlags: ParsableArguments {
    @Option(help: "HOST[:PORT] at which nodes reach the API server; by default this node's IP and port.")
    var controlPlaneEndpoint: ControlPlaneEndpoint?
    @Option(
        help: "Pod network between nodes: routes (one link), vxlan (UDP port 8472), or auto (routes where possible).",
        transform: { text in
            guard let backend = PodRouter.Backend(rawValue: text) else {
                throw ValidationError("use auto, routes or vxlan")
            }
            return backend
        }
    )
    var networkBackend = PodRouter.Backend.auto

    func apply(to options: inout ClusterOptions) {
        options.endpoint = self.controlPlaneEndpoint
        options.networkBackend = self.networkBackend
    }
}
