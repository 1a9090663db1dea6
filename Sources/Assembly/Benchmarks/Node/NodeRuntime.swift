internal import Linux
internal import RPC
internal import Runtime
internal import Transport

/// A container runtime that runs until the end of the current `IsolatedRun`.
struct NodeRuntime: Sendable {
    static let containerd = "/usr/bin/containerd"
    /// The pods' image; containerd also uses it as the sandbox image.
    static let image = "docker.io/library/sleep:bench"

    let directory: String
    let client: GRPCClient
    let pid: Int32

    /// Starts the runtime of a `martlet`, or else containerd, and returns when it answers.
    /// - Parameter layout: the OCI layout of an image to import.
    static func start(martlet: String?, image layout: String) async throws -> NodeRuntime {
        let directory = IsolatedRun.current.directory + "/runtime"
        let state = IsolatedRun.current.stateDirectory
        let socket = directory + "/cri.sock"
        let root = directory + "/root"
        for name in ["cni", "logs"] { try Files.makeDirectories("\(directory)/\(name)") }
        // As with `martlet up`, masquerading is not the work of each pod's start.
        let network = try NetworkTemplate.bridge(
            podCIDRs: ["10.251.0.0/24"],
            dataDirectory: state + "/ipam",
            masquerades: false
        )
        try Files.write(network, to: directory + "/cni/10-bench.conflist")
        let own =
            martlet == nil
            ? ["--config", try Self.configureContainerd(in: directory)]
            : ["runtime", "--cni-conf-dir", directory + "/cni"]
        let arguments = own + ["--address", socket, "--root", root, "--state", state]
        let process = ServerProcess("the runtime", program: martlet ?? Self.containerd, arguments)
        let client = GRPCClient(http: try HTTPClient(endpoint: .unix(path: socket), logger: BenchCluster.logger))
        try process.start()
        try await process.wait { (try? await client.call(CRI.RuntimeService.version, CRI.VersionRequest())) != nil }
        if let martlet {
            try await Program(path: martlet).run(["image", "import", layout, "--data-dir", root])
        } else {
            let archive = layout + ".tar"
            try await Program(path: "/bin/tar").run(["-C", layout, "-cf", archive, "."])
            try await Program(path: "/usr/bin/ctr").run(["-a", socket, "-n", "k8s.io", "images", "import", archive])
        }
        // containerd's CRI learns of the image a little later.
        let request = CRI.ImageStatusRequest { $0.image = CRI.ImageSpec { $0.image = Self.image } }
        try await process.wait { (try? await client.call(CRI.ImageService.imageStatus, request))?.image != nil }
        return NodeRuntime(directory: directory, client: client, pid: process.pid)
    }

    /// Writes containerd 1.6's configuration, and returns its path.
    private static func configureContainerd(in directory: String) throws -> String {
        let text = """
            version = 2
            [plugins."io.containerd.grpc.v1.cri"]
            sandbox_image = "\(Self.image)"
            restrict_oom_score_adj = true
            cni = {bin_dir = "/usr/lib/cni", conf_dir = "\(directory)/cni"}
            """
        try Files.write(Array(text.utf8), to: directory + "/config.toml")
        return directory + "/config.toml"
    }

    /// Pulls an image that is not yet present and returns the time it took.
    func pull(_ name: String) async throws -> Duration {
        try await ContinuousClock().measure {
            let request = CRI.PullImageRequest { $0.image = CRI.ImageSpec { $0.image = name } }
            _ = try await self.client.call(CRI.ImageService.pullImage, request)
        }
    }
}
