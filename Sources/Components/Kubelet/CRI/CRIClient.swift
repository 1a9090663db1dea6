internal import Core
internal import RPC

/// The kubelet's client for the container runtime: CRI over gRPC, with a deadline on every call. Errors are worded as
/// in Kubernetes' events.
struct CRIClient: Sendable {
    private let rpc: GRPCClient
    /// Timeout of every CRI call except pulls and stops.
    private let timeout: Duration
    private let metrics: CRIMetrics

    init(_ rpc: GRPCClient, timeout: Duration = .seconds(120), metrics: MetricRegistry = MetricRegistry()) {
        self.metrics = CRIMetrics(in: metrics)
        self.rpc = rpc
        self.timeout = timeout
    }

    private func call<Request, Response>(
        _ method: RPCMethod<Request, Response>,
        _ request: Request,
        timeout: Duration? = nil
    ) async throws(CRIError) -> Response {
        let start = SystemWallClock().steady()
        var hasFailed = false
        defer { self.metrics.count(method.name, duration: SystemWallClock().steady() - start, hasFailed: hasFailed) }
        do {
            return try await self.rpc.call(method, request, timeout: timeout ?? self.timeout)
        } catch {
            hasFailed = !Task.isCancelled
            throw CRIError(error)
        }
    }

    func version() async throws(CRIError) -> CRI.VersionResponse {
        let version = try await self.call(CRI.RuntimeService.version, CRI.VersionRequest { $0.version = "0.1.0" })
        let fields = [version.version, version.runtimeName, version.runtimeVersion, version.runtimeApiVersion]
        guard !fields.contains("") else {
            throw CRIError(message: "not all fields are set in VersionResponse (\(fields))")
        }
        return version
    }

    func status() async throws(CRIError) -> CRI.StatusResponse {
        let status = try await self.call(CRI.RuntimeService.status, CRI.StatusRequest())
        guard status.status.conditions.count >= 2 else {
            throw CRIError(message: "RuntimeReady or NetworkReady condition are not set")
        }
        return status
    }

    /// Returns `id`, or throws if the runtime left it empty in its response.
    private static func named(_ id: String, _ message: @autoclosure () -> String) throws(CRIError) -> String {
        guard id.isEmpty else { return id }
        throw CRIError(message: message())
    }

    /// The runtime's cgroup driver; nil when it is too old to report one.
    func cgroupDriver() async throws(CRIError) -> CgroupDriver? {
        do throws(CRIError) {
            let response = try await self.call(CRI.RuntimeService.runtimeConfig, CRI.RuntimeConfigRequest())
            return response.linux.cgroupDriver == .systemd ? .systemd : .cgroupfs
        } catch {
            guard error.isUnimplemented else { throw error }
            return nil
        }
    }

    /// Streams every change of a container's state.
    func events() -> RPCReader<CRI.ContainerEventResponse> {
        self.rpc.serverStream(CRI.RuntimeService.getContainerEvents, CRI.GetEventsRequest())
    }

    // MARK: Sandboxes

    func runPodSandbox(_ config: CRI.PodSandboxConfig, handler: String = "") async throws(CRIError) -> String {
        let request = CRI.RunPodSandboxRequest {
            $0.config = config
            $0.runtimeHandler = handler
        }
        // Network plugins may be slow, so creating a sandbox gets twice the timeout.
        let response = try await self.call(CRI.RuntimeService.runPodSandbox, request, timeout: self.timeout * 2)
        return try Self.named(response.podSandboxId, "PodSandboxId is not set for sandbox \"\(config.metadata.name)\"")
    }

    func stopPodSandbox(_ id: String) async throws(CRIError) {
        _ = try await self.call(CRI.RuntimeService.stopPodSandbox, CRI.StopPodSandboxRequest { $0.podSandboxId = id })
    }

    func updatePodSandboxResources(_ request: CRI.UpdatePodSandboxResourcesRequest) async throws(CRIError) {
        _ = try await self.call(CRI.RuntimeService.updatePodSandboxResources, request)
    }

    func removePodSandbox(_ id: String) async throws(CRIError) {
        _ = try await self.call(
            CRI.RuntimeService.removePodSandbox,
            CRI.RemovePodSandboxRequest { $0.podSandboxId = id }
        )
    }

    func podSandboxStatus(_ id: String) async throws(CRIError) -> CRI.PodSandboxStatus {
        try await self.call(
            CRI.RuntimeService.podSandboxStatus,
            CRI.PodSandboxStatusRequest { $0.podSandboxId = id }
        ).status
    }

    /// Lists the sandboxes that have the given labels; all sandboxes by default.
    func listPodSandboxes(labels: [String: String] = [:]) async throws(CRIError) -> [CRI.PodSandbox] {
        var request = CRI.ListPodSandboxRequest()
        if !labels.isEmpty { request.filter.labelSelector = labels }
        return try await self.call(CRI.RuntimeService.listPodSandbox, request).items
    }

    // MARK: Containers

    func createContainer(
        in sandbox: String,
        _ config: CRI.ContainerConfig,
        sandboxConfig: CRI.PodSandboxConfig
    ) async throws(CRIError) -> String {
        let request = CRI.CreateContainerRequest {
            $0.podSandboxId = sandbox
            $0.config = config
            $0.sandboxConfig = sandboxConfig
        }
        let response = try await self.call(CRI.RuntimeService.createContainer, request)
        return try Self.named(response.containerId, "ContainerId is not set for container \"\(config.metadata.name)\"")
    }

    func startContainer(_ id: String) async throws(CRIError) {
        _ = try await self.call(CRI.RuntimeService.startContainer, CRI.StartContainerRequest { $0.containerId = id })
    }

    /// Stops a container, and returns when it has exited: at the latest after the grace period.
    func stopContainer(_ id: String, grace: Duration) async throws(CRIError) {
        let request = CRI.StopContainerRequest {
            $0.containerId = id
            $0.timeout = max(0, grace.components.seconds)
        }
        _ = try await self.call(CRI.RuntimeService.stopContainer, request, timeout: self.timeout + grace)
    }

    /// Updates a container's resource limits. Fields that are not set stay unchanged.
    func updateContainerResources(_ id: String, _ resources: CRI.LinuxContainerResources) async throws(CRIError) {
        let request = CRI.UpdateContainerResourcesRequest {
            $0.containerId = id
            $0.linux = resources
        }
        _ = try await self.call(CRI.RuntimeService.updateContainerResources, request)
    }

    func removeContainer(_ id: String) async throws(CRIError) {
        _ = try await self.call(CRI.RuntimeService.removeContainer, CRI.RemoveContainerRequest { $0.containerId = id })
    }

    func containerStatus(_ id: String) async throws(CRIError) -> CRI.ContainerStatus {
        try await self.call(
            CRI.RuntimeService.containerStatus,
            CRI.ContainerStatusRequest { $0.containerId = id }
        ).status
    }

    /// Returns the runtime's own description of a container, a JSON document; nil if it has none.
    func containerInfo(_ id: String) async throws(CRIError) -> String? {
        let request = CRI.ContainerStatusRequest {
            $0.containerId = id
            $0.verbose = true
        }
        return try await self.call(CRI.RuntimeService.containerStatus, request).info["info"]
    }

    /// Lists the containers that have the given labels; all containers by default.
    func listContainers(labels: [String: String] = [:]) async throws(CRIError) -> [CRI.Container] {
        var request = CRI.ListContainersRequest()
        if !labels.isEmpty { request.filter.labelSelector = labels }
        return try await self.call(CRI.RuntimeService.listContainers, request).containers
    }

    /// Runs a command in a container and waits for it to exit. A `timeout` of zero means no limit.
    func execSync(
        _ id: String,
        _ command: [String],
        timeout: Duration
    ) async throws(CRIError) -> CRI.ExecSyncResponse {
        let request = CRI.ExecSyncRequest {
            $0.containerId = id
            $0.cmd = command
            $0.timeout = timeout.components.seconds
        }
        // The runtime enforces the timeout. It also needs time to start the command, and to wait for its output.
        let deadline = timeout == .zero ? .wished(seconds: .max) : timeout + self.timeout
        return try await self.call(CRI.RuntimeService.execSync, request, timeout: deadline)
    }

    /// The single-use streaming URL for an exec.
    func exec(_ request: CRI.ExecRequest) async throws(CRIError) -> String {
        try Self.named(try await self.call(CRI.RuntimeService.exec, request).url, "URL is not set")
    }

    /// The streaming URL for attaching to a container.
    func attach(_ request: CRI.AttachRequest) async throws(CRIError) -> String {
        try Self.named(try await self.call(CRI.RuntimeService.attach, request).url, "URL is not set")
    }

    /// The streaming URL for forwarding a sandbox's ports.
    func portForward(_ request: CRI.PortForwardRequest) async throws(CRIError) -> String {
        try Self.named(try await self.call(CRI.RuntimeService.portForward, request).url, "URL is not set")
    }

    func reopenContainerLog(_ id: String) async throws(CRIError) {
        _ = try await self.call(
            CRI.RuntimeService.reopenContainerLog,
            CRI.ReopenContainerLogRequest { $0.containerId = id }
        )
    }

    /// Returns the usage of the containers that have the given labels; of all containers by default.
    func listContainerStats(labels: [String: String] = [:]) async throws(CRIError) -> [CRI.ContainerStats] {
        var request = CRI.ListContainerStatsRequest()
        if !labels.isEmpty { request.filter.labelSelector = labels }
        return try await self.call(CRI.RuntimeService.listContainerStats, request).stats
    }

    /// Usage of all pods.
    func listPodSandboxStats() async throws(CRIError) -> [CRI.PodSandboxStats] {
        try await self.call(CRI.RuntimeService.listPodSandboxStats, CRI.ListPodSandboxStatsRequest()).stats
    }

    // MARK: Images

    /// Returns an image's status; nil if the runtime does not have the image.
    func imageStatus(_ name: String) async throws(CRIError) -> CRI.Image? {
        let request = CRI.ImageStatusRequest { $0.image = Self.imageSpec(name) }
        let image = try await self.call(CRI.ImageService.imageStatus, request).image
        return image.id.isEmpty ? nil : image
    }

    /// Returns the reference to create containers from.
    func pullImage(
        _ name: String,
        auth: CRI.AuthConfig?,
        acceptsCached: Bool,
        sandboxConfig: CRI.PodSandboxConfig
    ) async throws(CRIError) -> String {
        var request = CRI.PullImageRequest()
        request.image = Self.imageSpec(name)
        request.image.annotations[KubernetesLabel.imagePullPolicy] = acceptsCached ? "IfNotPresent" : "Always"
        if let auth { request.auth = auth }
        request.sandboxConfig = sandboxConfig
        do {
            let response = try await self.call(CRI.ImageService.pullImage, request, timeout: .seconds(3600))
            return try Self.named(response.imageRef, "imageRef of image \"\(name)\" is not set")
        } catch  where error.code == .unknown {
            // Kubernetes' kubelet leaves out this code, which containerd gives to most failed pulls.
            throw CRIError(message: error.message)
        }
    }

    func listImages() async throws(CRIError) -> [CRI.Image] {
        try await self.call(CRI.ImageService.listImages, CRI.ListImagesRequest()).images
    }

    func removeImage(_ name: String) async throws(CRIError) {
        _ = try await self.call(
            CRI.ImageService.removeImage,
            CRI.RemoveImageRequest { $0.image = Self.imageSpec(name) }
        )
    }

    /// The image file system and its usage; nil when the runtime does not report it.
    func imageFileSystem() async throws(CRIError) -> CRI.FilesystemUsage? {
        try await self.call(CRI.ImageService.imageFsInfo, CRI.ImageFsInfoRequest()).imageFilesystems.first
    }

    private static func imageSpec(_ name: String) -> CRI.ImageSpec {
        CRI.ImageSpec {
            $0.image = name
            $0.userSpecifiedImage = name
        }
    }
}
