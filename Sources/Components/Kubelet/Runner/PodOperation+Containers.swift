internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Starting and stopping containers.
extension PodOperation {
    func start(_ request: StartRequest) async -> PodInput? {
        guard let container = self.snapshot.container(request.name) else {
            let failure = StartFailure(.config, "container \(request.name) is not in the pod")
            return .containerStarted(name: request.name, nil, failure)
        }
        let id: String
        do {
            id = try await self.create(container, request)
        } catch let failure as StartFailure {
            return .containerStarted(name: request.name, nil, failure)
        } catch {
            return .containerStarted(name: request.name, nil, StartFailure(.config, "\(error)"))
        }
        var failure: StartFailure?
        do throws(CRIError) {
            try await self.cri.startContainer(id)
        } catch {
            failure = StartFailure(.run, error.message)
        }
        await self.linkLog(of: request, id: id)
        if failure == nil, let hook = container.lifecycle?.postStart {
            let result = try? await self.context.clock.run(while: self.isWanted) {
                await self.hooks.run(hook, of: container, id: id, timeout: nil)
            }
            if case .failure = result { failure = StartFailure(.postStart, "PostStartHook failed") }
        }
        let observed = try? await CRIObserver(cri: self.cri).container(id, sandboxID: request.sandboxID)
        return .containerStarted(name: request.name, observed, failure)
    }

    /// Creates the link by which log shippers find a container's log. The container also runs without it.
    private func linkLog(of request: StartRequest, id: String) async {
        guard let shared = self.context.configuration.sharedLogs else { return }
        let pod = self.pod.metadata
        let name = SharedPodLogs.linkName(pod: pod.name, namespace: pod.namespace, container: request.name, id: id)
        let log =
            "\(self.paths.logs)/\(ContainerConfigBuilder.logPath(request.name, restartCount: request.restartCount))"
        do {
            try await FileThreads.run { try shared.link(name, to: log) }
        } catch {
            self.context.logger.warning(
                "failed to link container log",
                metadata: [LogKey.path: "\(log)", LogKey.error: "\(error)"]
            )
        }
    }

    private func create(_ container: CoreV1.Container, _ request: StartRequest) async throws -> String {
        for id in request.replacing { try? await self.cri.removeContainer(id) }
        try await self.checkUser(of: container, image: request.imageReference)
        let environment = try await self.environment(of: container)
        let work = GuardedWork(pod: self.pod)
        let files = ContainerFiles(
            pod: self.pod,
            container: container,
            paths: self.paths,
            volumes: self.shared.volumePlaces,
            images: request.images,
            system: self.context.system,
            logger: self.context.logger,
            hasRecursiveReadOnly: try await self.hasRecursiveReadOnly(for: container)
        )
        let hosts = self.hostsFile
        let paths = self.paths
        let mounts = try await FileThreads.run {
            try paths.openRoot().write(Array(hosts.utf8), to: paths.hostsFile)
            try paths.openLogs().makeDirectory(container.name)
            return try work.run { try files.mounts(attempt: request.attempt, environment: environment) }
        }
        var builder = ContainerConfigBuilder(
            pod: self.podWithVolumeGroups,
            container: container,
            request: request,
            node: self.context.node,
            environment: environment,
            mounts: mounts,
            target: try self.target(of: container.name)
        )
        builder.blockDevices = try files.devices()
        builder.seccompFile = try SecurityProfiles.seccompFile(
            of: container,
            in: self.pod.spec,
            below: "\(self.context.configuration.rootDirectory)/seccomp"
        )
        let sandboxConfig = try await self.sandboxConfig()
        if self.pod.spec.hostUsers == false {
            builder.users = sandboxConfig.linux.securityContext.namespaceOptions.usernsOptions
        }
        builder.filtersAllCalls = self.context.configuration.filtersAllCalls
        builder.enforcesCPULimits = self.context.configuration.enforcesCPULimit(of: [container], in: self.pod)
        if let resources = self.tools.resources {
            builder.devices = try await resources.devices.prepare(container, of: self.pod)
            builder.cpus = resources.cpus?.cpus(for: container.name, of: self.pod.metadata.uid)
        }
        builder.devices.add(names: try await self.tools.claims?.cdiDevices(of: container, in: self.pod) ?? [])
        let config = try work.run { try builder.build() }
        return try await self.create(config, in: request.sandboxID, sandboxConfig)
    }

    private func create(
        _ config: CRI.ContainerConfig,
        in sandboxID: String,
        _ sandboxConfig: CRI.PodSandboxConfig
    ) async throws(StartFailure) -> String {
        let counters = self.context.counters
        let images = config.mounts.count { $0.hostPath.isEmpty }
        counters.imageVolumes.add(images, to: [])
        do throws(CRIError) {
            let id = try await self.cri.createContainer(in: sandboxID, config, sandboxConfig: sandboxConfig)
            counters.mountedImageVolumes.add(images, to: [])
            return id
        } catch {
            if error.message.contains("ImageVolumeMountFailed") { counters.failedImageVolumes.add(images, to: []) }
            throw StartFailure(.create, error.message)
        }
    }

    private func environment(of container: CoreV1.Container) async throws -> EnvironmentBuilder.Variables {
        let references = try await self.references(ReferencedObjects.environment(of: container), withServices: true)
        var builder = EnvironmentBuilder(fields: self.fields, references: references)
        let selectors = container.env.compactMap { $0.valueFrom?.fileKeyRef }
        if !selectors.isEmpty {
            let volumes = self.shared.volumePlaces
            builder.files = try await EnvironmentFile.read(selectors, volumes: volumes)
        }
        return try GuardedWork(pod: self.pod).run { try builder.build(container) }
    }

    /// Returns the runtime's ID of an ephemeral container's target container; nil if it names none.
    private func target(of name: String) throws(StartFailure) -> String? {
        let ephemeral = self.pod.spec.ephemeralContainers.first { $0.ephemeralContainerCommon.name == name }
        guard let wanted = ephemeral?.targetContainerName, !wanted.isEmpty else { return nil }
        guard let found = self.snapshot.observation.latest(wanted) else {
            throw StartFailure(.config, "unable to find target container \(wanted)")
        }
        return found.id
    }

    /// - Parameter reference: the image that the container is made of. Its tag may mean another one by now.
    private func checkUser(of container: CoreV1.Container, image reference: String) async throws {
        let pod = self.pod
        guard SecurityProfiles.forbidsRoot(container, in: pod) else { return }
        let image = try await self.cri.imageStatus(reference)
        if let violation = SecurityProfiles.nonRootViolation(container, in: pod, image: image) {
            throw StartFailure(.config, violation)
        }
        // Linux counts threads, inotify instances and more for each user. A user namespace gives a pod other users.
        guard pod.spec.hostUsers != false, let user = SecurityProfiles.user(of: container, in: pod) ?? image?.uid.value,
            self.context.configuration.reservedUserIDs.contains(user)
        else { return }
        let remedy = "set another runAsUser, or hostUsers: false"
        throw StartFailure(.config, "the user ID \(user) is reserved for the node's own processes: \(remedy)")
    }

    private var hostsFile: String {
        if self.pod.spec.hostNetwork {
            let host = (Files.line("/etc/hosts") ?? "") + "\n"
            return HostsFile.make(for: self.pod, hostFile: host)
        }
        return HostsFile.make(
            for: self.pod,
            ips: self.snapshot.podIPs,
            hostname: SandboxConfigBuilder.hostname(of: self.pod),
            clusterDomain: self.context.configuration.clusterDomain
        )
    }

    func runPreStop(_ id: String, name: String, timeout: Duration) async -> PodInput {
        guard let container = self.snapshot.container(name), let hook = container.lifecycle?.preStop else {
            return .preStopRan(id: id)
        }
        let result = await self.hooks.run(hook, of: container, id: id, timeout: timeout)
        if case .failure = result {
            let isInitial = self.pod.spec.initContainers.contains { $0.name == name }
            let path = "spec.\(isInitial ? "initContainers" : "containers"){\(name)}"
            let event = PodEvent.warning("FailedPreStopHook", "PreStopHook failed", fieldPath: path)
            self.tools.cluster.record(event, about: self.pod)
        }
        return .preStopRan(id: id)
    }

    func stop(_ id: String, _ grace: Duration) async -> PodInput? {
        let sandboxID = self.snapshot.observation.containers.first { $0.id == id }?.sandboxID ?? ""
        while !Task.isCancelled {
            do throws(CRIError) {
                try await self.cri.stopContainer(id, grace: grace)
                let container = try await CRIObserver(cri: self.cri).container(id, sandboxID: sandboxID)
                self.context.logger.succeeded(to: "stop container", self.name)
                if container?.state != .running { return .containerStopped(id: id, container) }
            } catch {
                if error.isNotFound { return .containerStopped(id: id, nil) }
                self.context.logger.failed(to: "stop container", self.name, cause: error)
            }
            try? await self.context.clock.sleep(for: .seconds(1))
        }
        return nil
    }
}

/// The `/etc/hosts` of a pod's containers. Pure.
enum HostsFile {
    /// Returns the file for a pod with its own network namespace.
    static func make(for pod: CoreV1.Pod, ips: [String], hostname: String, clusterDomain: String) -> String {
        var lines = [
            "# Kubernetes-managed hosts file.",
            "127.0.0.1\tlocalhost",
            "::1\tlocalhost ip6-localhost ip6-loopback",
            "fe00::0\tip6-localnet",
            "fe00::0\tip6-mcastprefix",
            "fe00::1\tip6-allnodes",
            "fe00::2\tip6-allrouters",
        ]
        let domain = SandboxConfigBuilder.domain(of: pod, in: clusterDomain)
        let names = domain.map { "\(hostname).\($0)\t\(hostname)" } ?? hostname
        lines += ips.map { "\($0)\t\(names)" }
        return (lines + Self.aliases(pod)).joined(separator: "\n") + "\n"
    }

    /// Returns the file for a pod on the host's network, based on the host's own file.
    static func make(for pod: CoreV1.Pod, hostFile: String) -> String {
        let head = "# Kubernetes-managed hosts file (host network).\n" + hostFile
        let aliases = Self.aliases(pod)
        return aliases.isEmpty ? head : head + aliases.joined(separator: "\n") + "\n"
    }

    private static func aliases(_ pod: CoreV1.Pod) -> [String] {
        let aliases = pod.spec.hostAliases
        guard !aliases.isEmpty else { return [] }
        return ["", "# Entries added by HostAliases."]
            + aliases.map { "\($0.ip)\t\($0.hostnames.joined(separator: "\t"))" }
    }
}
