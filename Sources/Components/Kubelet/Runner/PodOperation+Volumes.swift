internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Volumes, and what they are made of.
extension PodOperation {
    /// A mounted volume, with the time at which it must be refreshed, if there is one.
    private typealias Mounting = (volume: MountedVolume, refreshAt: Instant?)

    /// The republish interval for trust bundles, and for the volumes of CSI drivers that require it.
    private static let republishInterval = Duration.seconds(60)
    /// The time that a mount waits for the report of the node's status.
    private static let reportTimeout = Duration.seconds(15)
    /// The most trust bundle sources of one pod. Kubernetes' conformance suite mounts 150.
    private static let trustBundlesMax = 256

    /// True if none of the pod's containers has run yet.
    private var isFirst: Bool { self.snapshot.observation.sandboxes.isEmpty }

    /// Makes the pod's directory.
    /// - Returns: the names of the volumes that an earlier kubelet has mounted.
    func prepareVolumes() async -> Result<[String], OperationError> {
        let paths = self.paths
        let system = self.context.system
        // Without a ready sandbox the node may have lost power, and with it the content of the volumes.
        let isRunning = self.snapshot.observation.sandboxes.contains(where: \.isReady)
        do {
            let found = try await FileThreads.run { () throws -> [String: MountedVolume] in
                try paths.openRoot()
                return isRunning ? try MountedVolume.recorded(in: paths, system) : [:]
            }
            self.shared.volumes.withLock { $0 = found }
            return .success(found.keys.sorted())
        } catch {
            return .failure(OperationError("failed to create pod directory: \(error)"))
        }
    }

    /// Mounts a volume, or brings it up to date.
    /// - Returns: the time at which it must be refreshed, if any.
    func mount(_ volume: PodVolume) async -> Result<Instant?, OperationError> {
        let persistent: CoreV1.PersistentVolume?
        do {
            persistent = try await self.persistentVolume(of: volume)
        } catch {
            return .failure(OperationError("Unable to attach or mount volumes: \(error)"))
        }
        do {
            if volume.isMadeOfObjects { return .success(try await self.mountObjects(volume.spec)) }
            var mounting: Mounting
            if let persistent {
                let isReadOnly = volume.spec.volumeSource.persistentVolumeClaim?.readOnly ?? false
                mounting = try await self.mount(persistent, isReadOnly: isReadOnly)
                mounting.volume.group = persistent.supplementalGroup
                do {
                    try await self.expand(volume, at: mounting.volume.path)
                } catch {
                    return .failure(OperationError("\(error)"))
                }
            } else {
                mounting = try await self.mountInline(volume.spec)
            }
            try await self.remember(mounting.volume, as: volume.name)
            return .success(mounting.refreshAt)
        } catch {
            return .failure(OperationError(mounting: persistent?.metadata.name ?? volume.name, error))
        }
    }

    /// Completes a pending expansion, since the pod may be unable to start on a volume that is full.
    private func expand(_ volume: PodVolume, at path: String) async throws {
        // Once the pod has the volume, the expander looks by itself.
        guard self.shared.volumes.withLock({ $0[volume.name] == nil }) else { return }
        try await self.tools.expander.expand(volume.spec, of: self.pod, at: path, isInUse: false)
    }

    private func remember(_ volume: MountedVolume, as name: String) async throws {
        guard self.shared.volumes.withLock({ $0[name] != volume }) else { return }
        let paths = self.paths
        try await FileThreads.run { try volume.record(as: name, in: paths) }
        self.shared.volumes.withLock { $0[name] = volume }
    }

    /// The PersistentVolume that a volume's claim is bound to; nil for a volume without a claim.
    private func persistentVolume(of volume: PodVolume) async throws -> CoreV1.PersistentVolume? {
        guard let claim = self.pod.claimName(of: volume.spec) else { return nil }
        let persistent = try await self.tools.cluster.volume(ofClaim: claim, for: self.pod)
        try volume.checkMode(of: persistent)
        return persistent
    }

    // MARK: The kinds of volumes

    private var mounter: VolumeMounter {
        VolumeMounter(pod: self.pod, paths: self.paths, system: self.context.system, isFirst: self.isFirst)
    }

    private var hostMounter: HostMounter {
        var mounter = HostMounter(pod: self.pod, context: self.context, lock: self.tools.volumeLock)
        mounter.isFirst = self.isFirst
        mounter.programs.isWanted = self.isWanted
        return mounter
    }

    /// Writes a configMap, secret, downwardAPI or projected volume.
    /// - Returns: the time at which it must be refreshed, if any.
    private func mountObjects(_ volume: CoreV1.Volume) async throws -> Instant? {
        let bundles = try self.sources(
            of: volume,
            named: "clusterTrustBundle",
            max: Self.trustBundlesMax,
            \.clusterTrustBundle
        )
        let certificates = try await self.certificateFiles(of: volume)
        let references = try await self.references(ReferencedObjects.volumes([volume]), withServices: false)
        var builder = PayloadBuilder(fields: self.fields, references: references)
        let sources = volume.volumeSource.projected?.sources ?? []
        for projection in sources.compactMap(\.serviceAccountToken) {
            builder.tokens[projection] = try await self.shared.tokens.token(for: self.pod, projection, self.tools)
        }
        builder.certificateFiles = certificates.files
        var refreshes = builder.tokens.values.map(\.refreshAt) + certificates.refreshes
        if !bundles.isEmpty {
            builder.trustBundles = try await self.tools.trustBundles.current(list: self.tools.cluster.trustBundles)
            refreshes.append(self.context.clock.steady() + Self.republishInterval)
        }
        let mounter = self.mounter
        let payloads = builder
        // A pod's volumes take turns, because they share one limit on their size.
        try await self.tools.volumeLock.with(self.paths.root) {
            let others = self.shared.volumes.withLock { $0 }.filter { $0.key != volume.name }
            let taken = others.values.reduce(0) { $0 + $1.payloadBytes }
            let mounted = try await FileThreads.run { try mounter.mount(volume, payloads, takenBytes: taken) }
            try await self.remember(mounted, as: volume.name)
        }
        return refreshes.min()
    }

    /// Returns a projected volume's sources of one kind.
    /// - Throws: if it has any, and the pod has more than `max`. Their work is done outside the pod's cgroup.
    func sources<Source>(
        of volume: CoreV1.Volume,
        named name: String,
        max: Int,
        _ kind: (CoreV1.VolumeProjection) -> Source?
    ) throws(OperationError) -> [Source] {
        func sources(of volume: CoreV1.Volume) -> [Source] {
            volume.volumeSource.projected?.sources.compactMap(kind) ?? []
        }
        let own = sources(of: volume)
        // A pod's volumes cannot change, so a refresh need not count them again.
        guard !own.isEmpty, self.shared.volumes.withLock({ $0[volume.name] == nil }) else { return own }
        let count = self.pod.spec.volumes.flatMap(sources).count
        guard count <= max else {
            throw OperationError("the pod has \(count) \(name) sources, and may have \(max)")
        }
        return own
    }

    private func mountInline(_ volume: CoreV1.Volume) async throws -> Mounting {
        let source = volume.volumeSource
        if let csi = source.csi { return try await self.mount(CSIVolume(csi, named: volume.name, of: self.pod)) }
        if let share = source.nfs {
            return try await self.mount(share, HostVolume(named: volume.name, isReadOnly: share.readOnly))
        }
        if let disk = source.iscsi {
            let secret = disk.secretRef.map {
                CSIVolume.SecretName(namespace: self.pod.metadata.namespace, name: $0.name)
            }
            return try await self.mount(disk, HostVolume(named: volume.name, isReadOnly: disk.readOnly), secret: secret)
        }
        let mounter = self.mounter
        return (try await FileThreads.run { try mounter.mount(volume) }, nil)
    }

    private func mount(_ persistent: CoreV1.PersistentVolume, isReadOnly: Bool) async throws -> Mounting {
        // A pod that names its node has bypassed the scheduler, and the same path may be another disk here.
        if let node = try await self.tools.cluster.node(self.context.node.name), !persistent.isReachable(from: node) {
            throw MountStepError(.affinity, "no matching NodeSelectorTerms")
        }
        if let volume = CSIVolume(persistent, isReadOnly: isReadOnly) { return try await self.mount(volume) }
        let source = persistent.spec.persistentVolumeSource
        let settings = HostVolume(persistent, isReadOnly: isReadOnly)
        if let share = source.nfs { return try await self.mount(share, settings) }
        if let local = source.local {
            return try await self.timed("kubernetes.io/local-volume") {
                let (mounted, ownership) = try await self.hostMounter.mount(local, settings)
                self.report(ownership, of: settings.name)
                return (mounted, nil)
            }
        }
        if let disk = source.iscsi {
            try await self.requireAttachment(ofISCSI: settings)
            let secret = disk.secretRef.map {
                CSIVolume.SecretName(
                    namespace: $0.namespace.isEmpty ? self.pod.metadata.namespace : $0.namespace,
                    name: $0.name
                )
            }
            return try await self.mount(CoreV1.ISCSIVolumeSource(disk), settings, secret: secret)
        }
        guard let hostPath = source.hostPath else { throw OperationError("no volume plugin matched") }
        guard persistent.mountOptions.isEmpty else {
            throw MountStepError(.options, "mount options are not supported for this volume type")
        }
        try await FileThreads.run { try HostPathCheck.prepare(hostPath.path, type: hostPath.type ?? .unset) }
        return (MountedVolume(path: hostPath.path), nil)
    }

    private func mount(_ share: CoreV1.NFSVolumeSource, _ volume: HostVolume) async throws -> Mounting {
        try await self.timed("kubernetes.io/nfs") { (try await self.hostMounter.mount(share, volume), nil) }
    }

    private func mount(_ disk: CoreV1.ISCSIVolumeSource, _ volume: HostVolume, secret: CSIVolume.SecretName?)
        async throws -> Mounting
    {
        try await self.timed("kubernetes.io/iscsi") {
            let (mounted, ownership) = try await self.hostMounter.mount(disk, volume) {
                try await self.holdAttachment(driver: LocalCSIDriver.name, handle: volume.name)
                try await self.requireAttachment(ofISCSI: volume)
            } chap: {
                guard let secret else { throw OperationError("chapAuthSession needs a secretRef") }
                guard let found = try await self.tools.cluster.secret(secret.name, namespace: secret.namespace) else {
                    throw OperationError("secret \"\(secret.name)\" not found")
                }
                return found.data
            }
            self.report(ownership, of: volume.name)
            return (mounted, nil)
        }
    }

    private func mount(_ volume: CSIVolume) async throws -> Mounting {
        guard var csi = self.tools.csi else { throw OperationError("no volume plugin matched") }
        csi.isWanted = self.isWanted
        return try await self.timed(csi.drivers.metricName(of: volume.driver)) {
            let place = try await csi.mount(volume, for: self.pod) {
                try await self.holdAttachment(driver: volume.driver, handle: volume.handle)
            } tokens: {
                try await self.shared.tokens.token(for: self.pod, $0, self.tools)
            }
            self.report(place.ownership, of: volume.name)
            let refreshAt = place.isRepublished ? self.context.clock.steady() + Self.republishInterval : nil
            return (MountedVolume(path: place.path, isMountPoint: true), refreshAt)
        }
    }

    /// Counts a mount in the metrics of a volume plugin.
    private func timed(_ plugin: String, _ mount: () async throws -> Mounting) async throws -> Mounting {
        let start = self.context.clock.steady()
        var status = "fail-unknown"
        defer {
            let labels = ["false", "volume_mount", status, plugin]
            self.context.counters.storageOperations.record(self.context.clock.steady() - start, for: labels)
        }
        let mounting = try await mount()
        status = "success"
        return mounting
    }

    /// Says why a volume does not belong to the pod's `fsGroup`. The pod starts all the same.
    private func report(_ ownership: VolumeOwnership.Outcome, of volume: String) {
        switch ownership {
        case .done: break
        case .refused(let error):
            self.context.logger.warning(
                "failed to apply fsGroup",
                metadata: [LogKey.pod: "\(self.name)", LogKey.error: "\(error)"]
            )
        case .inUse(let wanted, let found):
            let text =
                "The requested fsGroup is \(wanted), but the volume \(volume) has GID \(found). "
                + "The volume may not be shareable."
            self.tools.cluster.record(.warning("AlreadyMountedVolume", text), about: self.pod)
        }
    }

    // MARK: Attachments

    private func requireAttachment(ofISCSI volume: HostVolume) async throws {
        let node = self.context.node.name
        try await self.tools.cluster.requireAttachment(driver: LocalCSIDriver.name, handle: volume.name, node: node)
    }

    /// Waits until the Node lists a recorded volume in `volumesInUse`, after which the controller does not detach it.
    /// The attachment must then be checked again, since its deletion may have begun before.
    private func holdAttachment(driver: String, handle: String) async throws {
        let name = HashName.volumeInUse(handle: handle, driver: driver)
        self.tools.statusWakeup.signal()
        let cluster = self.tools.cluster
        let nodeName = self.context.node.name
        let cause = "Volume has not been added to the list of VolumesInUse in the node's volume status"
        let late = MountStepError(.attachment, cause)
        try await self.context.clock.wait(every: .milliseconds(100), timeout: Self.reportTimeout, throwing: late) {
            // Without a Node there is nothing to wait for.
            guard let cached = try await cluster.node(nodeName) else { return true }
            guard cached.status.volumesInUse.contains(name) else { return false }
            // The cached Node may still list the volume for an earlier pod, so the API server must confirm it.
            return try await cluster.currentNode(nodeName)?.status.volumesInUse.contains(name) ?? true
        }
    }

    // MARK: Unmounting

    func unmountVolumes() async -> Result<Void, OperationError> {
        do {
            try await self.tools.unmountVolumes(of: self.pod)
            self.shared.volumes.withLock { $0 = [:] }
            self.shared.certificates.withLock { $0 = [:] }
            // Nothing of the pod runs any more.
            await self.tools.cgroups?.remove(self.pod)
            try await self.tools.claims?.release { $0 == self.pod.metadata.uid }
            return .success(())
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }

    // MARK: What containers get

    /// The pod with the supplemental groups that its PersistentVolumes add.
    var podWithVolumeGroups: CoreV1.Pod {
        var pod = self.pod
        var security = self.pod.spec.securityContext ?? CoreV1.PodSecurityContext()
        let groups = Set(self.shared.volumes.withLock { $0.values.compactMap(\.group) })
        guard !groups.isEmpty else { return pod }
        security.supplementalGroups += groups.subtracting(security.supplementalGroups).sorted()
        pod.spec.securityContext = security
        return pod
    }

    var fields: PodFields {
        PodFields(pod: self.pod, node: self.context.node, podIPs: self.snapshot.podIPs)
    }

    /// Fetches the named objects, leaving out those that do not exist.
    func references(_ names: ReferencedObjects.Names, withServices: Bool) async throws -> ReferencedObjects {
        var references = ReferencedObjects()
        let namespace = self.pod.metadata.namespace
        for name in names.configMaps.sorted() {
            references.configMaps[name] = try await self.tools.cluster.configMap(name, namespace: namespace)
        }
        for name in names.secrets.sorted() {
            references.secrets[name] = try await self.tools.cluster.secret(name, namespace: namespace)
        }
        guard withServices else { return references }
        let services = self.tools.cluster.services()
        // A static pod may be the API server itself.
        guard services != nil || StaticPod.isStatic(self.pod) else {
            throw OperationError("services have not yet been read at least once, cannot construct envvars")
        }
        references.services = services ?? []
        return references
    }
}

extension PodTools {
    var expander: VolumeExpander { VolumeExpander(context: self.context, cluster: self.cluster, csi: self.csi) }

    /// Unstages the CSI volumes that pods have left, until cancelled.
    func unstageVolumes() async {
        await self.csi?.staging.run(clock: self.context.clock, logger: self.context.logger) {
            self.statusWakeup.signal()
        }
    }

    /// Unmounts all that is mounted for a pod, and removes its directory. The pod's UID is enough for that.
    func unmountVolumes(of pod: CoreV1.Pod) async throws {
        let paths = PodPaths(self.context.configuration, pod.metadata)
        let mounter = VolumeMounter(pod: pod, paths: paths, system: self.context.system)
        try await FileThreads.run { try mounter.unmountParts() }
        let host = HostMounter(pod: pod, context: self.context, lock: self.volumeLock)
        let steps: [@Sendable () async throws -> Void] = [
            { try await FileThreads.run { try mounter.removeEmptyDirs() } },
            { try await host.unmountLocal() },
            { try await host.unmountISCSI() },
            { try await self.csi?.unmountAll(ofPod: paths.root) },
        ]
        try await steps.tryEach { try await $0() }
        // Another node may be waiting for a volume to leave `volumesInUse`. Otherwise the periodic report says so.
        if pod.spec.volumes.contains(where: { pod.claimName(of: $0) != nil }) { self.statusWakeup.signal() }
        // This also detaches NFS exports, without waiting for their servers.
        try await FileThreads.run { try mounter.unmount() }
    }
}
