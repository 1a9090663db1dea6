internal import Core
internal import Documents
internal import Linux
internal import Logging

/// Attaches sandboxes to their CNI networks, releases them, and reattaches them if a host resource was removed. A pod's
/// veth pair is made by `BuiltInBridge`, or by a CNI plugin.
final class PodNetworks: Sendable {
    private let context: RuntimeContext
    private let records: RecordStore
    private let operations: KeyedLock
    private let monitor: ExitMonitor
    private let configurations: NetworkConfigurations
    private let plugins: NetworkPlugins

    init(context: RuntimeContext, records: RecordStore, operations: KeyedLock, monitor: ExitMonitor) {
        self.context = context
        self.records = records
        self.operations = operations
        self.monitor = monitor
        self.configurations = NetworkConfigurations(
            directory: context.configuration.cniConfDir,
            ignoredPlugins: context.configuration.ignoredNetworkPlugins
        )
        self.plugins = NetworkPlugins(directories: context.configuration.pluginDirectories)
    }

    /// Throws the reason for which NetworkReady is false. Blocks.
    func checkReady() throws { _ = try self.configurations.current() }

    /// CNI ADD; nil for a pod on the host's network.
    func attach(_ record: SandboxRecord) async throws -> NetworkResult? {
        guard let path = self.context.paths.files(of: record).network else { return nil }
        let pod = try Self.pod(record.id, record.config, path: path)
        return try await BlockingWork.run(.plugins) { try self.plugins.add(try self.configurations.current(), pod) }
    }

    /// Waits until the observer lets containers start in a sandbox that was attached.
    func admit(_ record: SandboxRecord, to network: NetworkResult?) async throws {
        guard let network else { return }
        try await self.observer?.admit(Self.attached(record, to: network))
    }

    /// Tells the observer of the sandboxes of an earlier run.
    func announceRecovered() {
        for record in self.records.sandboxes.all where record.isReady {
            if let network = record.network { self.observer?.didRecover(Self.attached(record, to: network)) }
        }
    }

    private var observer: (any PodNetworkObserver)? { self.context.configuration.networkObserver }

    private static func attached(_ record: SandboxRecord, to network: NetworkResult) -> AttachedSandbox {
        let metadata = record.config.metadata
        let pod = (metadata.namespace, metadata.name, metadata.uid)
        return AttachedSandbox(id: record.id, pod: pod, labels: record.config.labels, addresses: network.addresses)
    }

    /// Runs CNI DEL and removes the network namespace. Blocks.
    func release(_ record: SandboxRecord) throws {
        let path = self.context.paths.networkNamespace(record.id)
        // Without a result an ADD may still have gone half-way before a crash: then the current list is undone.
        let mayBeHalfWay = !record.isComplete && record.namespaces.network != .node
        if let list = record.network?.list ?? (mayBeHalfWay ? try? self.configurations.current() : nil) {
            // After a crash the namespace may be gone already, and its links with it: then only addresses are given
            // back.
            let isPinned =
                (try? self.context.system.usage(ofFileSystemAt: path))?.type == FileSystemUsage.namespaceHandle
            let pod = try Self.pod(record.id, record.config, path: isPinned ? path : "")
            let uninstalled = self.configurations.uninstalledPlugins(of: list)
            for error in try self.plugins.delete(list, pod, result: record.network?.result, uninstalled: uninstalled) {
                self.context.logger.warning(
                    "released a pod's network without a plugin that was uninstalled",
                    metadata: ["sandbox.id": "\(record.id)", "\(LogKey.error)": "\(error)"]
                )
            }
        }
        self.observer?.didRelease(sandbox: record.id)
        try self.context.system.unmount(path)
        try Files.remove(path)
    }

    private static func pod(_ id: String, _ config: CRI.PodSandboxConfig, path: String) throws -> NetworkPod {
        NetworkPod(
            sandboxID: id,
            name: config.metadata.name,
            namespace: config.metadata.namespace,
            uid: config.metadata.uid,
            path: path,
            capabilities: try NetworkCapabilities.make(config)
        )
    }

    // MARK: repair

    /// The interval for checking the host network resources that pods depend on.
    private static let networkCheckInterval = Duration.seconds(5)

    /// Reattaches pods whose links, gateway or host port rules were removed, until the task is cancelled.
    func keepAttached() async {
        var failed: Set<String> = []
        while (try? await self.context.clock.tick(every: Self.networkCheckInterval)) != nil {
            let cutOff = self.cutOffSandboxes()
            let known = failed
            failed = await withTaskGroup(of: String?.self) { group in
                for (id, missing) in cutOff {
                    group.addTask { await self.reattach(id, missing, isFirstTry: !known.contains(id)) ? nil : id }
                }
                return await group.reduce(into: []) { ids, id in
                    if let id { ids.insert(id) }
                }
            }
        }
    }

    /// Returns the sandboxes that have lost host network resources, each with what is missing.
    private func cutOffSandboxes() -> [(id: String, missing: Set<String>)] {
        let attached = self.records.sandboxes.all.filter { $0.isReady && $0.network?.anchors != nil }
        let hasPorts = attached.contains { !$0.config.portMappings.isEmpty }
        guard !attached.isEmpty, let host = try? HostNetwork(hasPorts: hasPorts) else { return [] }
        return attached.compactMap { record in
            guard let network = record.network, let anchors = network.anchors else { return nil }
            let present = host.anchors(of: network.result, network: network.list.name, sandboxID: record.id)
            let missing = anchors.subtracting(present)
            return missing.isEmpty ? nil : (record.id, missing)
        }
    }

    /// - Returns: whether the pod has its network again, or needs none any more.
    private func reattach(_ id: String, _ missing: Set<String>, isFirstTry: Bool) async -> Bool {
        do {
            guard try await self.operations.runToEnd(id, { try await self.reattach(id) }) else { return true }
            self.context.logger.warning(
                "pod network reattached",
                metadata: ["sandbox.id": "\(id)", "missing": "\(missing.sorted().joined(separator: ", "))"]
            )
            return true
        } catch {
            if isFirstTry, !Task.isCancelled {
                self.context.logger.error(
                    "failed to reattach pod network",
                    metadata: ["sandbox.id": "\(id)", "\(LogKey.error)": "\(error)"]
                )
            }
            return false
        }
    }

    /// - Returns: whether the pod was reattached. A pod that was being stopped also lacks its links, and is skipped.
    private func reattach(_ id: String) async throws -> Bool {
        guard let record = self.records.sandboxes[id], record.isReady, let old = record.network else { return false }
        var pod = try Self.pod(id, record.config, path: self.context.paths.networkNamespace(id))
        pod.addresses = old.addresses
        let wanted = pod
        let network = try await BlockingWork.run(.plugins) {
            _ = try? self.plugins.delete(old.list, wanted, result: old.result)
            do {
                return try self.add(old.list, keepingAddressesOf: wanted)
            } catch {
                // The first plugin makes the pod's interface, so only those that are chained to it can be left out.
                let uninstalled = self.configurations.uninstalledPlugins(of: old.list)
                var list = old.list
                let chained = list.plugins.dropFirst().filter { !uninstalled.contains($0["type"]?.string ?? "") }
                list.plugins = list.plugins.prefix(1) + chained
                guard list.plugins.count < old.list.plugins.count else { throw error }
                self.context.logger.warning(
                    "reattaching a pod's network without the plugins that were uninstalled",
                    metadata: ["sandbox.id": "\(id)", "\(LogKey.error)": "\(error)"]
                )
                return try self.add(list, keepingAddressesOf: wanted)
            }
        }
        self.records.sandboxes.note(id) { $0.network = network }
        // Others know the pod by its address, so a pod whose address has changed needs a new sandbox.
        if network.addresses != old.addresses {
            self.monitor.becameUseless(id)
            try await self.admit(record, to: network)
        }
        return true
    }

    /// Attaches a pod with its former addresses, unless another pod has them by now. Blocks.
    private func add(_ list: NetworkList, keepingAddressesOf pod: NetworkPod) throws -> NetworkResult {
        do {
            return try self.plugins.add(list, pod)
        } catch {
            var other = pod
            other.addresses = []
            return try self.plugins.add(list, other)
        }
    }
}
