internal import Linux

/// CreateContainer: from the request and the image to a record, a bundle and a task that waits for its start.
struct ContainerFactory: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let images: ImageStore
    let shims: ShimTable
    let operations: KeyedLock
    let events: EventHub
    let tasks: ContainerTasks
    let monitor: ExitMonitor
    let namespaces: SandboxNamespaces
    private let filters = SeccompCache()

    /// The time for which a host path may fail to answer, as it does while a disk spins up or a share is mounted.
    private static let hostPathTimeout = Duration.seconds(30)

    /// Creates a container without starting it. A repeated call with the same metadata returns the existing container.
    func createContainer(_ request: CRI.CreateContainerRequest) async throws -> String {
        let config = request.config
        guard let sandboxID = self.records.sandboxes.id(request.podSandboxId),
            let sandbox = self.records.sandboxes[sandboxID]
        else { throw RuntimeError(.notFound, "sandbox \(request.podSandboxId) not found") }
        guard sandbox.isReady else { throw RuntimeError(.failedPrecondition, "sandbox \(sandboxID) is not ready") }
        guard !config.metadata.name.isEmpty else { throw RuntimeError(.invalidArgument, "container has no name") }
        let name = config.metadata
        let pod = BlockingWork.Pod(sandbox)
        try await self.checkHostPaths(of: config, for: pod)
        // Identical requests are serialized, so that the second sees the result of the first.
        return try await self.operations.runToEnd("container \(sandboxID)/\(name.name)/\(name.attempt)") {
            if let present = try await self.presentContainer(name, in: sandboxID) { return present }
            return try await BlockingWork.perform("create a container", for: pod) {
                try await self.makeContainer(config, in: sandbox)
            }
        }
    }

    /// Fails if the file system of a mount does not answer. A creation that has begun cannot be given up, and would
    /// keep the pod from being removed.
    private func checkHostPaths(of config: CRI.ContainerConfig, for pod: BlockingWork.Pod) async throws {
        let system = self.context.system
        for path in config.mounts.map(\.hostPath) where !path.isEmpty {
            try await BlockingWork.attempt("open the host path", path, for: pod, timeout: Self.hostPathTimeout) {
                // Unlike a lookup, this is never answered from a cache. Any error is an answer, too.
                try await BlockingWork.run { _ = try? system.usage(ofFileSystemAt: path) }
            }
        }
    }

    /// Returns the ID of the container that an earlier request with the same metadata created, if any.
    private func presentContainer(_ name: CRI.ContainerMetadata, in sandboxID: String) async throws -> String? {
        let found = self.records.containers.first { $0.sandboxID == sandboxID && $0.config.metadata == name }
        guard let found else { return nil }
        return try await self.operations.runToEnd(found.id) {
            switch self.records.containers[found.id]?.state {
            // It was removed meanwhile.
            case nil: return nil
            case .created: return found.id
            case .creating:
                // An earlier creation failed half-way, and could not be rolled back at the time.
                try await self.tasks.forget(container: found.id)
                return nil
            case .running, .exited: throw RuntimeError(.alreadyExists, "container \(name.name) already exists")
            }
        }
    }

    /// Returns an image's configuration. If that is damaged, the image is removed, so that the kubelet pulls it again.
    private func configuration(of image: ImageRecord) async throws -> ImageConfiguration {
        do {
            return try self.images.configuration(image)
        } catch let error as RuntimeError where error.code == .corrupt || error.code == .notFound {
            try await BlockingWork.run(.layers) { try self.images.repair() }
            throw error
        }
    }

    private func makeContainer(_ config: CRI.ContainerConfig, in sandbox: SandboxRecord) async throws -> String {
        guard let image = try self.images.find(config.image.image) else {
            throw RuntimeError(.notFound, "image \(config.image.image) not found")
        }
        let imageConfiguration = try await self.configuration(of: image)
        let layers = self.images.layerDirectories(image)
        let id = RandomID.make()
        let user = try await UserResolver(layers: layers).resolve(
            config.linux.securityContext,
            imageUser: image.user
        )
        let scope = self.context.units == nil ? nil : SandboxScopes.cgroup(of: sandbox)
        let imageSignal = imageConfiguration.config?.stopSignal.flatMap { Signal.number($0) }
        var record = ContainerRecord(
            id: id,
            sandboxID: sandbox.id,
            configuration: config,
            image: image,
            createdAt: self.context.now,
            stopSignal: config.stopSignal.number ?? imageSignal ?? Signal.terminate,
            logPath: Self.logPath(config, sandbox.config),
            cgroup: "\(scope ?? sandbox.cgroupParent)/\(id)",
            user: user
        )
        record.layers += try config.mounts.compactMap(self.images.find(volume:)).flatMap(\.layers)
        return try await self.operations.runToEnd(id) { [record] in
            try self.records.containers.insert(record)
            do {
                try await self.make(record, in: sandbox, image: imageConfiguration, layers: layers)
            } catch {
                // Whatever cannot be removed now is removed by the next request for the name, or by `removeRemains`.
                try? await self.tasks.forget(container: id)
                throw error
            }
            self.events.publish(.containerCreatedEvent, of: id, sandbox: sandbox.id)
            return id
        }
    }

    private static func logPath(_ config: CRI.ContainerConfig, _ sandbox: CRI.PodSandboxConfig) -> String {
        guard !config.logPath.isEmpty, !sandbox.logDirectory.isEmpty else { return "" }
        return "\(sandbox.logDirectory)/\(config.logPath)"
    }

    private func make(
        _ record: ContainerRecord,
        in sandbox: SandboxRecord,
        image: ImageConfiguration,
        layers: [String]
    ) async throws {
        let id = record.id
        async let _ = CgroupMove.prepare(in: self.context.host.cgroups)
        let bundle = self.context.paths.bundle(id)
        var config = record.config
        let root: ContainerdTypes.Mount
        (config.mounts, root) = try await BlockingWork.run {
            try self.mounts(of: record, in: sandbox, image: image, layers: layers)
        }
        let builder = SpecificationBuilder(
            host: self.context.host,
            containerID: id,
            config: config,
            sandbox: sandbox,
            sandboxFiles: self.context.paths.files(of: sandbox),
            image: image,
            user: record.user,
            cgroup: record.cgroup,
            processNamespace: try await self.processNamespace(record, sandbox)
        )
        let specification = try await BlockingWork.run {
            try builder.build(deviceEdits: CDIEdits.resolve(for: record.config))
        }
        let ociRuntime = try await BlockingWork.run { [config] in
            self.tasks.handlers.program(for: config, in: sandbox, layers: layers)
        }
        let filter = specification.linux.seccomp.map { SeccompCache.Key(ociRuntime: ociRuntime, profile: $0) }
        let compiled = filter.flatMap { self.filters[$0] }
        let streams = try await BlockingWork.run {
            var specification = specification
            specification.annotations[SeccompCache.annotation] = compiled
            try JSONFile.write(specification, to: bundle + "/config.json", durable: false)
            return try ContainerIO(context: self.context).makeStreams(record)
        }
        let rejection = try await self.tasks.create(
            id,
            in: sandbox,
            ociRuntime: ociRuntime,
            root: root,
            streams: streams
        )
        if rejection.isEmpty, Crun.matches(ociRuntime), !config.linux.securityContext.privileged {
            try await BlockingWork.run { try HostConsole.deny(to: record.cgroup, in: self.context.host.cgroups) }
        }
        if let filter, compiled == nil, rejection.isEmpty {
            self.filters.learn(filter, from: self.context.paths.ociState(of: id))
        }
        try self.records.containers.update(id) {
            $0.state = .created
            $0.message = rejection
        }
    }

    /// Prepares the container's mounts on the host, and returns them with the mount of its root file system.
    private func mounts(
        of record: ContainerRecord,
        in sandbox: SandboxRecord,
        image: ImageConfiguration,
        layers: [String]
    ) throws -> (volumes: [CRI.Mount], root: ContainerdTypes.Mount) {
        let root = try self.context.paths.makeBundle(record.id, users: sandbox.identities)
        if !record.logPath.isEmpty {
            // This refuses a log path that leaves the pod's directory, before the shim opens it.
            try ConfinedDirectory(creating: sandbox.config.logDirectory).makeDirectory(
                Files.parent(record.logPath) + "/"
            )
        }
        var volumes = try self.makeFiles(record, image: image, layers: layers, root: root)
        let users = self.context.paths.files(of: sandbox).users
        var host = HostMounts(self.context.system, bundle: self.context.paths.bundle(record.id), users: users)
        for index in volumes.indices { volumes[index].hostPath = try host.seen(volumes[index].hostPath) }
        for var mount in record.config.mounts {
            if let image = try self.images.find(volume: mount) {
                mount.hostPath = try host.image(self.images.layerDirectories(image), subPath: mount.imageSubPath)
                mount.readonly = true
            } else if !mount.uidMappings.isEmpty || !mount.gidMappings.isEmpty {
                guard IdentityMap(mount.uidMappings, mount.gidMappings) == sandbox.identities else {
                    throw RuntimeError(
                        .invalidArgument,
                        "ID mappings of mount \(mount.containerPath) differ from its pod's"
                    )
                }
                try MountBuilder.makeSource(mount)
                mount.hostPath = try host.seen(mount.hostPath)
            }
            volumes.append(mount)
        }
        let files = self.context.paths.containerFiles(record.id)
        if let root = sandbox.identities?.root {
            try Files.setOwner(files + "/upper", user: root.user, group: root.group)
        }
        return (volumes, Self.rootMount(try host.stack(layers), files: files))
    }

    /// Creates the container's directories, and returns the mounts of its image's volumes.
    private func makeFiles(
        _ record: ContainerRecord,
        image: ImageConfiguration,
        layers: [String],
        root: String
    ) throws -> [CRI.Mount] {
        let files = self.context.paths.containerFiles(record.id)
        for name in ["upper", "work"] + MountPoints.kernelDirectories.map({ "upper/" + $0 }) {
            try Files.makeDirectories("\(files)/\(name)")
            try Files.setMode("\(files)/\(name)", 0o755)
        }
        let volumes = ImageVolumes(
            system: self.context.system,
            directory: files + "/volumes",
            view: root,
            layers: layers
        )
        return try volumes.make(image, besides: record.config.mounts)
    }

    /// Returns the root mount: an overlay of the layers or, for an image without layers, the writable directory alone.
    private static func rootMount(_ layers: [String], files: String) -> ContainerdTypes.Mount {
        ContainerdTypes.Mount {
            guard !layers.isEmpty else {
                $0.type = "bind"
                $0.source = files + "/upper"
                $0.options = ["rbind", "rw"]
                return
            }
            $0.type = "overlay"
            $0.source = "overlay"
            let lower = layers.reversed().joined(separator: ":")
            $0.options = ["lowerdir=\(lower)", "upperdir=\(files)/upper", "workdir=\(files)/work"]
            $0.options += UserNamespace.overlayOptions
            // Unmounting would otherwise sync the whole disk, for a layer that is never mounted again.
            if KernelRelease.current >= (5, 10) { $0.options.append("volatile") }
        }
    }

    /// Returns the path of the PID namespace to join; nil if the container gets no existing one.
    private func processNamespace(_ record: ContainerRecord, _ sandbox: SandboxRecord) async throws -> String? {
        let options = record.config.linux.securityContext.namespaceOptions
        switch options.pid {
        case .target:
            guard let id = self.records.containers.id(options.targetId),
                let target = self.records.containers[id], target.sandboxID == sandbox.id, target.state == .running
            else { throw RuntimeError(.invalidArgument, "target container \(options.targetId) is not running") }
            let state = try await self.shims.state(of: target)
            return "/proc/\(state.pid)/ns/pid"
        case .pod:
            guard let path = self.context.paths.files(of: sandbox).processes else { return nil }
            guard self.namespaces.holder(of: sandbox.id) != nil else {
                self.monitor.becameUseless(sandbox.id)
                throw RuntimeError(.failedPrecondition, "the init process of sandbox \(sandbox.id) has exited")
            }
            return path
        default:
            return nil
        }
    }
}
