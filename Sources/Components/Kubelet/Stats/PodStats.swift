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
        var containers: [JSONValue] = []
        var used = DirectoryUsage()
        let root = self.context.configuration.rootDirectory
        let system = isShort ? nil : try? self.context.system.usage(ofFileSystemAt: root)
        for stats in self.containers {
            var fields = self.common(stats)
            if !isShort {
                let directory = self.paths.logs + "/" + stats.attributes.metadata.name
                let logs = await self.provider.usage(ofDirectory: directory, self.pod) ?? DirectoryUsage()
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
        let volumes = await self.volumes(&used)
        result["volume"] = volumes.isEmpty ? nil : .array(volumes)
        used.add(await self.provider.usage(ofEntry: self.paths.hostsFile, self.pod))
        result["ephemeral-storage"] = .object(self.fields.files(used, on: system))
        result["process_stats"] = ["process_count": StatsFields.number(usage.process.processCount.value)]
        return .object(result)
    }

    private var paths: PodPaths { PodPaths(self.context.configuration, self.pod.metadata) }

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

    /// Returns the stats of the pod's volumes, except hostPath ones and those that do not answer. The usage of
    /// ConfigMap volumes and disk-backed emptyDirs is added to `used`.
    private func volumes(_ used: inout DirectoryUsage) async -> [JSONValue] {
        var volumes: [JSONValue] = []
        for volume in self.pod.spec.volumes {
            let source = volume.volumeSource
            guard source.hostPath == nil, let place = self.places[volume.name] else { continue }
            guard let own = await self.provider.usage(ofVolumeAt: place, self.pod) else { continue }
            var fields: JSONObject
            if let claim = self.pod.claimName(of: volume) {
                // A PVC is reported as a whole file system, because walking it would take too long.
                fields = self.fields.files(own)
                fields["pvcRef"] = ["name": .string(claim), "namespace": .string(self.pod.metadata.namespace)]
            } else if source.nfs != nil || source.iscsi != nil {
                fields = self.fields.files(own)
            } else {
                guard var files = await self.provider.usage(ofDirectory: place, self.pod) else { continue }
                files.add(await self.provider.usage(ofEntry: place, self.pod))
                if source.configMap != nil || source.emptyDir?.medium.isEmpty == true { used.add(files) }
                fields = self.fields.files(files, on: own)
            }
            fields["name"] = .string(volume.name)
            volumes.append(.object(fields))
        }
        return volumes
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
