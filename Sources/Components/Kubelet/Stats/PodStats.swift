internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux

/// One pod's part of `/stats/summary`.
struct PodStats {
    let context: KubeletContext
    let provider: StatsProvider
    let fields: StatsFields
    let pod: CoreV1.Pod
    let sandbox: CRI.PodSandboxStats
    let containers: [CRI.ContainerStats]
    /// Container creation times, by container ID.
    let createdAt: [String: Instant]
    /// The host paths of the pod's volumes, by name.
    let places: [String: String]

    /// A volume whose file system answers.
    private struct Volume {
        let spec: CoreV1.Volume
        let place: String
        let system: FileSystemUsage
        /// A claim or a share is reported as a whole file system instead, because walking it would take too long.
        let isWalked: Bool
    }

    /// - Parameter isShort: leaves out everything but processors and memory.
    func make(isShort: Bool) async -> JSONValue {
        let metadata = self.pod.metadata
        let start = self.pod.status.startTime?.instant ?? self.fields.now
        var result: JSONObject = [
            "podRef": [
                "name": .string(metadata.name), "namespace": .string(metadata.namespace), "uid": .string(metadata.uid),
            ],
            "startTime": StatsFields.time(start),
        ]
        let volumes = isShort ? [] : await self.answeringVolumes()
        if !isShort { await self.measureDirectories(volumes: volumes) }
        var containers: [JSONValue] = []
        var used = DirectoryUsage()
        let root = self.context.configuration.rootDirectory
        let system = isShort ? nil : try? self.context.system.usage(ofFileSystemAt: root)
        for stats in self.containers {
            var fields = self.common(stats)
            if !isShort {
                let logs = self.provider.directories[self.logs(of: stats)]?.usage ?? DirectoryUsage()
                let layer = stats.writableLayer
                fields["io"] = self.fields.io(psi: StatsFields.psi(stats.io.psi))
                fields["rootfs"] = .object(
                    self.fields.files(bytes: layer.usedBytes.value, inodes: layer.inodesUsed.value, on: system)
                )
                fields["logs"] = .object(self.fields.files(logs, on: system))
                used.add(logs)
                used.add(DirectoryUsage(bytes: layer.usedBytes.value, inodes: layer.inodesUsed.value))
            }
            containers.append(.object(fields))
        }
        result["containers"] = .array(containers)
        let usage = self.sandbox.linux
        let rate = self.rate(of: metadata.uid, usage.cpu, since: start)
        result["cpu"] = self.fields.cpu(usage.cpu, rate: rate)
        result["memory"] = self.fields.memory(usage.memory)
        guard !isShort else { return .object(result) }
        result["io"] = self.fields.io(psi: StatsFields.psi(usage.io.psi))
        let named = [usage.network.defaultInterface].filter { !$0.name.isEmpty } + usage.network.interfaces
        result["network"] = self.fields.network(named.map(NetworkCounters.init))
        let volumeStats = await self.stats(of: volumes, addingTo: &used)
        result["volume"] = volumeStats.isEmpty ? nil : .array(volumeStats)
        used.add(await self.provider.usage(ofEntry: self.paths.hostsFile, self.pod))
        result["ephemeral-storage"] = .object(self.fields.files(used, on: system))
        result["process_stats"] = ["process_count": StatsFields.number(usage.process.processCount.value)]
        return .object(result)
    }

    private var paths: PodPaths { PodPaths(self.context.configuration, self.pod.metadata) }

    private func logs(of stats: CRI.ContainerStats) -> String { self.paths.logs + "/" + stats.attributes.metadata.name }

    /// Asks for the logs and the volumes at once, so that their timeouts do not add up.
    private func measureDirectories(volumes: [Volume]) async {
        let paths = self.containers.map(self.logs) + volumes.filter(\.isWalked).map(\.place)
        await self.provider.directories.refresh(paths.map { .init($0, of: BlockingWork.Pod(self.pod)) })
    }

    private func common(_ stats: CRI.ContainerStats) -> JSONObject {
        let start = self.createdAt[stats.attributes.id] ?? self.fields.now
        return [
            "name": .string(stats.attributes.metadata.name), "startTime": StatsFields.time(start),
            "cpu": self.fields.cpu(stats.cpu, rate: self.rate(of: stats.attributes.id, stats.cpu, since: start)),
            "memory": self.fields.memory(stats.memory),
        ]
    }

    /// Returns the CPU usage in nanocores: the runtime's value if it reports one, or else a computed rate.
    private func rate(of name: String, _ usage: CRI.CpuUsage, since start: Instant) -> UInt64 {
        guard usage.usageNanoCores.value == 0 else { return usage.usageNanoCores.value }
        return self.provider.rates.rate(
            of: name,
            nanoseconds: usage.usageCoreNanoSeconds.value,
            age: self.fields.now - start,
            now: self.context.clock.steady()
        )
    }

    /// The pod's volumes, except hostPath ones and those that do not answer.
    private func answeringVolumes() async -> [Volume] {
        var volumes: [Volume] = []
        for volume in self.pod.spec.volumes {
            let source = volume.volumeSource
            guard source.hostPath == nil, let place = self.places[volume.name] else { continue }
            guard let system = await self.provider.usage(ofVolumeAt: place, self.pod) else { continue }
            let isWalked = self.pod.claimName(of: volume) == nil && source.nfs == nil && source.iscsi == nil
            volumes.append(Volume(spec: volume, place: place, system: system, isWalked: isWalked))
        }
        return volumes
    }

    /// Returns the stats of volumes, except those whose first walk has not ended. The usage of ConfigMap volumes and
    /// disk-backed emptyDirs is added to `used`.
    private func stats(of volumes: [Volume], addingTo used: inout DirectoryUsage) async -> [JSONValue] {
        var result: [JSONValue] = []
        for volume in volumes {
            var fields: JSONObject
            if volume.isWalked {
                guard let measure = self.provider.directories[volume.place] else { continue }
                var files = measure.usage
                files.add(await self.provider.usage(ofEntry: volume.place, self.pod))
                let source = volume.spec.volumeSource
                if source.configMap != nil || source.emptyDir?.medium.isEmpty == true { used.add(files) }
                fields = self.fields.files(files, on: volume.system)
                fields["time"] = StatsFields.time(measure.time)
            } else {
                fields = self.fields.files(volume.system)
            }
            if let claim = self.pod.claimName(of: volume.spec) {
                fields["pvcRef"] = ["name": .string(claim), "namespace": .string(self.pod.metadata.namespace)]
            }
            fields["name"] = .string(volume.spec.name)
            result.append(.object(fields))
        }
        return result
    }
}

extension NetworkCounters {
    fileprivate init(_ usage: CRI.NetworkInterfaceUsage) {
        self.init(
            name: usage.name,
            received: Direction(bytes: usage.rxBytes.value, errors: usage.rxErrors.value),
            sent: Direction(bytes: usage.txBytes.value, errors: usage.txErrors.value)
        )
    }
}

extension DirectoryUsage {
    fileprivate init(bytes: UInt64, inodes: UInt64) {
        self.init()
        self.bytes = Int64(clamping: bytes)
        self.inodes = Int64(clamping: inodes)
    }

    fileprivate mutating func add(_ other: DirectoryUsage) {
        self.bytes &+= other.bytes
        self.inodes &+= other.inodes
    }
}

extension StatsFields {
    fileprivate func files(_ usage: DirectoryUsage, on system: FileSystemUsage?) -> JSONObject {
        self.files(bytes: UInt64(clamping: usage.bytes), inodes: UInt64(clamping: usage.inodes), on: system)
    }
}
