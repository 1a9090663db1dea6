internal import Linux
internal import Logging
internal import RPC
internal import Runtime
internal import Transport
internal import Wire

/// A container runtime that the benchmark runs in a directory and on a bridge of its own.
final class NodeRuntime {
    enum Program: String, CaseIterable {
        case containerd
        case martlet

        var path: String {
            switch self {
            case .containerd: "/usr/bin/containerd"
            case .martlet: MeasuredProgram.path
            }
        }
    }

    /// The pods' image; containerd also uses it as the sandbox image.
    static let image = "docker.io/library/sleep:bench"

    let program: Program
    let directory: String
    let client: GRPCClient
    private let http: HTTPClient
    private let process: ServerProcess
    private let logger: Logger

    init(_ program: Program, in parent: String, logger: Logger) throws {
        self.program = program
        self.directory = "\(parent)/\(program.rawValue)"
        self.logger = logger
        for name in ["cni", "logs"] { try Files.makeDirectories("\(self.directory)/\(name)") }
        let network = try NetworkTemplate.bridge(
            name: "bench-\(program.rawValue)",
            bridge: Self.bridge(program),
            podCIDRs: [program == .martlet ? "10.251.0.0/24" : "10.252.0.0/24"],
            dataDirectory: self.directory + "/ipam"
        )
        try Files.write(network, to: self.directory + "/cni/10-bench.conflist")
        self.http = try HTTPClient(endpoint: .unix(path: self.directory + "/cri.sock"), logger: logger)
        self.client = GRPCClient(http: self.http)
        self.process = ServerProcess(
            program.rawValue,
            program: program.path,
            try Self.arguments(program, self.directory)
        )
    }

    var pid: Int32 { self.process.pid }

    /// The parent cgroup of the pods' cgroups.
    var cgroupParent: String { "/martlet-bench-\(self.program.rawValue)" }

    private static func bridge(_ program: Program) -> String { "mb-\(program.rawValue)" }

    private static func arguments(_ program: Program, _ directory: String) throws -> [String] {
        switch program {
        case .martlet:
            return [
                "runtime", "--address", directory + "/cri.sock", "--root", directory + "/root", "--state",
                directory + "/state", "--cni-conf-dir", directory + "/cni",
            ]
        case .containerd:
            try Files.write(Array(self.containerdConfiguration(directory).utf8), to: directory + "/config.toml")
            return ["--config", directory + "/config.toml"]
        }
    }

    /// containerd 1.6's configuration, version 2.
    private static func containerdConfiguration(_ directory: String) -> String {
        """
        version = 2
        root = "\(directory)/root"
        state = "\(directory)/state"
        [grpc]
          address = "\(directory)/cri.sock"
        [plugins."io.containerd.grpc.v1.cri"]
          sandbox_image = "\(self.image)"
          restrict_oom_score_adj = true
          [plugins."io.containerd.grpc.v1.cri".cni]
            bin_dir = "/usr/lib/cni"
            conf_dir = "\(directory)/cni"
        """
    }

    /// Starts the runtime and returns when it answers.
    func start() async throws {
        try self.process.start()
        try await self.process.wait {
            (try? await self.client.call(CRI.RuntimeService.version, CRI.VersionRequest())) != nil
        }
    }

    /// Imports an image from an OCI layout.
    func importImage(_ layout: String) async throws {
        switch self.program {
        case .martlet:
            _ = try await ImageStore(directory: self.directory + "/root/images").importImages(from: layout)
        case .containerd:
            let archive = layout + ".tar"
            try await Linux.Program(path: "/bin/tar").run(["-C", layout, "-cf", archive, "."])
            try await Linux.Program(path: "/usr/bin/ctr").run([
                "-a", self.directory + "/cri.sock", "-n", "k8s.io", "images", "import", archive,
            ]
            )
        }
    }

    /// Pulls an image that is not yet present and returns the time it took.
    func pull(_ name: String) async throws -> Duration {
        try await ContinuousClock().measure {
            let request = CRI.PullImageRequest { $0.image = CRI.ImageSpec { $0.image = name } }
            _ = try await self.client.call(CRI.ImageService.pullImage, request)
        }
    }

    /// Returns the PIDs of the pods' shims.
    func shims() -> [Int32] { ProcessMeter.find(["containerd-shim", self.directory]) }

    /// Removes all pods.
    func removeAll() async throws {
        let pods = try await self.client.call(CRI.RuntimeService.listPodSandbox, CRI.ListPodSandboxRequest())
        for pod in pods.items {
            let stop = CRI.StopPodSandboxRequest { $0.podSandboxId = pod.id }
            _ = try await self.client.call(CRI.RuntimeService.stopPodSandbox, stop)
            let remove = CRI.RemovePodSandboxRequest { $0.podSandboxId = pod.id }
            _ = try await self.client.call(CRI.RuntimeService.removePodSandbox, remove)
        }
    }

    /// Stops the runtime and removes, as far as possible, what it made outside its directory.
    func remove() async {
        try? await self.removeAll()
        await self.http.shutdown()
        self.process.stop()
        if let mounts = try? LinuxSystemCalls().mountTable() {
            for entry in mounts.entries(below: self.directory).reversed() {
                try? LinuxSystemCalls().unmount(entry.target)
            }
            for group in CgroupLayout(mounts).directories(self.cgroupParent) {
                try? LinuxSystemCalls().removeCgroup(group)
            }
        }
        try? await Linux.Program(path: "/sbin/ip").run(["link", "delete", Self.bridge(self.program)])
    }
}
