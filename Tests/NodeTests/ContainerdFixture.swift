import Linux
import RPC
import RPCMessages
import Runtime
import TestSupport
import Transport
import Wire

/// Debian's containerd in a scratch directory, with a CRI client for it and the busybox image.
struct ContainerdFixture: CRIFixture {
    private static let program = "/usr/bin/containerd"

    // Kinds of shims, as containerd names them.
    static let martlet = "io.containerd.martlet.v1"
    static let runc = "io.containerd.runc.v2"

    static var isPossible: Bool { Files.exists(self.program) }

    let client: GRPCClient
    private let directory: NodeScratch
    private let http: HTTPClient
    private let pid: Int32

    var scratch: String { self.directory.path }
    var address: String { self.scratch + "/containerd.sock" }
    var cgroupParent: String { self.directory.cgroupParent }

    /// Starts containerd, with one kind of shim for all pods, for as long as the body runs; then nothing of it is left.
    ///
    /// - Parameter runtimeType: `martlet` or `runc`.
    static func run(runtimeType: String, _ body: (ContainerdFixture) async throws -> Void) async throws {
        let fixture = try ContainerdFixture(runtimeType: runtimeType)
        do {
            try await fixture.waitUntilServed()
            try await fixture.importImages()
            try await body(fixture)
        } catch {
            try await fixture.remove()
            throw error
        }
        try await fixture.remove()
    }

    private init(runtimeType: String) throws {
        self.directory = try NodeScratch()
        let path = self.directory.path
        try Files.write(
            Array(Self.configuration(self.directory, runtimeType: runtimeType).utf8),
            to: path + "/config.toml"
        )
        let socket = path + "/containerd.sock"
        self.http = try HTTPClient(endpoint: .unix(path: socket), logger: RuntimeFixture.logger)
        self.client = GRPCClient(http: self.http)
        let log = try Descriptor(path: path + "/containerd.log", [.writeOnly, .create])
        self.pid = try Child(
            path: Self.program,
            arguments: ["--config", path + "/config.toml"],
            // containerd finds a shim by its name on the path.
            environment: ["PATH=\(Files.parent(RuntimeFixture.shimPath)):/usr/sbin:/usr/bin:/sbin:/bin"],
            standard: (nil, log, log)
        ).start()
    }

    /// containerd 1.6's configuration, version 2.
    private static func configuration(_ directory: NodeScratch, runtimeType: String) -> String {
        """
        version = 2
        root = "\(directory.path)/root"
        state = "\(directory.path)/state"
        disabled_plugins = ["io.containerd.snapshotter.v1.btrfs", "io.containerd.snapshotter.v1.zfs"]
        [grpc]
          address = "\(directory.path)/containerd.sock"
        [plugins."io.containerd.grpc.v1.cri"]
          sandbox_image = "docker.io/library/pause:test"
          restrict_oom_score_adj = true
          [plugins."io.containerd.grpc.v1.cri".cni]
            bin_dir = "/usr/lib/cni"
            conf_dir = "\(directory.networks)"
          [plugins."io.containerd.grpc.v1.cri".containerd]
            default_runtime_name = "test"
            [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.test]
              runtime_type = "\(runtimeType)"
        """
    }

    /// Imports what containers run, and the image that containerd keeps a sandbox alive with.
    private func importImages() async throws {
        // The image's command follows as arguments, which a script does not mind.
        for (name, entrypoint) in [("busybox", nil), ("pause", ["/bin/sh", "-c", "sleep 1000000"])] {
            let scratch = "\(self.scratch)/\(name)"
            try Files.makeDirectories(scratch)
            let image = try BusyboxImage(in: scratch, name: "docker.io/library/\(name):test", entrypoint: entrypoint)
            let archive = scratch + "/image.tar"
            try BusyboxImage.run("/bin/tar", ["-C", image.layout, "-cf", archive, "."])
            try BusyboxImage.run("/usr/bin/ctr", ["-a", self.address, "-n", "k8s.io", "images", "import", archive])
            let request = CRI.ImageStatusRequest { $0.image = CRI.ImageSpec { $0.image = "\(name):test" } }
            try await eventually("the CRI plugin must hear of the image") {
                try await !self.client.call(CRI.ImageService.imageStatus, request).image.id.isEmpty
            }
        }
    }

    /// Ends what a failed test left, then containerd.
    private func remove() async throws {
        let pods = try? await self.client.call(CRI.RuntimeService.listPodSandbox, CRI.ListPodSandboxRequest())
        for pod in pods?.items ?? [] {
            try await self.stopSandbox(pod.id)
            try await self.removeSandbox(pod.id)
        }
        await self.http.shutdown()
        try LinuxSystemCalls().kill(pid: self.pid, signal: Signal.terminate)
        _ = try Child.wait(pid: self.pid)
        let groups = try CgroupLayout.current().directories(self.cgroupParent)
        for group in groups { try LinuxSystemCalls().removeCgroup(group) }
        self.directory.remove()
    }
}
