import Core
import Linux
import RPC
import TestSupport
import Transport
import Wire

@testable import Kubelet

/// A runtime that only answers, and what a kubelet needs to talk to it.
enum TestRuntime {
    /// Serves for the length of a closure.
    static func run(
        _ router: GRPCRouter,
        clock: any WallClock = SystemWallClock(),
        rootDirectory: String? = nil,
        _ body: (PodTools) async throws -> Void
    ) async throws {
        try await ContainerListener.run(router) { port in
            let address = HTTPEndpoint.tcp(host: "127.0.0.1", port: Int(port))
            let http = try HTTPClient(endpoint: address, logger: ContainerListener.logger)
            try await body(Self.tools(CRIClient(GRPCClient(http: http)), clock: clock, rootDirectory: rootDirectory))
            await http.shutdown()
        }
    }

    private static func tools(_ cri: CRIClient, clock: any WallClock, rootDirectory: String?) -> PodTools {
        var configuration = Kubelet.Configuration(nodeName: "node-1", nodeIPs: [], runtimeSocketPath: "")
        if let rootDirectory { configuration.rootDirectory = rootDirectory }
        let context = KubeletContext(
            cri: cri,
            configuration: configuration,
            node: SimulatedPod.node,
            system: RecordingSystemCalls(),
            clock: clock,
            logger: ContainerListener.logger
        )
        return PodTools(context: context, cluster: NoCluster(), users: UserNamespaces(configuration))
    }
}
