internal import ClusterPKI
internal import Core
internal import Glibc
internal import HighAvailability
internal import Kubelet
internal import Linux
internal import LocalVolumes
package import Logging
package import Node
package import NodeConfiguration
internal import NodeState
internal import Proxy
package import Reporting
internal import Runtime
internal import Settings
internal import Supervision

/// The ways in which a cluster on this machine ends.
package protocol Teardown {
    /// Stops the processes, and the pods if asked to, and keeps all data (`martlet stop`).
    func stop(includingPods: Bool) async throws
    /// Has the kubelet stop the pods as at a machine's shutdown, and then stops whatever is left.
    func shutDown() async throws
    /// Takes a control plane out of the store's members, before a reset. Throws if that fails, unless `force` is true.
    func leaveStore(force: Bool) async throws
    /// Removes the cluster from the machine (`martlet reset`). Volumes with data stay unless `deletingVolumes` is true.
    /// - Parameter keepsProgram: false if `martlet` is removed next, so that no advice may need it.
    func reset(deletingVolumes: Bool, keepsProgram: Bool) async throws
}

/// Removes what a cluster leaves on a machine. Every step does nothing where there is nothing, so that it can be run
/// again after a failure.
package struct ClusterTeardown: Teardown {
    /// The options that say where the cluster is.
    package let options: ClusterOptions
    let plan: ResetPlan
    let console: Console
    let logger: Logger
    /// The stop or reset whose steps these are; nil if the teardown is one step of something else.
    private let operation: NodeOperation?
    /// The options of the last start, if they can still be read.
    package let installed: ClusterOptions?

    /// Prepares to stop or remove what the plan has found. Nothing is changed yet.
    package init(
        options: ClusterOptions,
        plan: ResetPlan,
        as operation: NodeOperation? = nil,
        console: Console,
        logger: Logger
    ) {
        self.operation = operation
        self.options = options
        self.plan = plan
        self.console = console
        self.logger = logger
        let marker = plan.parts.first?.marker
        self.installed = marker.flatMap { $0.hasOnlyVolumes ? nil : try? ClusterOptions($0.record) }
    }

    package func stop(includingPods: Bool) async throws {
        try await self.stopService()
        try await self.endProcess()
        guard !includingPods else { return try await self.finishStop() }
        self.console.line("Stopped. Pods keep running; \(command: .stop(.all)) stops them, too.")
    }

    /// Takes the steps of a stop with the pods that follow the end of the process.
    package func finishStop() async throws {
        try await self.stopPods()
        self.console.line("Stopped. \(command: .up()) starts the cluster and its pods again.")
    }

    package func shutDown() async throws {
        // The kubelet would start the pods again if this were closed before its end.
        let announcement = try? UnixSocket.connectAtOnce(to: ClusterLayout(self.options).shutdownSocket)
        defer { withExtendedLifetime(announcement) {} }
        if let announcement, let delay = try? self.installed?.kubeletConfiguration().shutdownDelay {
            _ = try await self.step("graceful shutdown") {
                try await becomesTrue(within: delay, every: .milliseconds(20)) { announcement.isReadable }
            }
        } else {
            self.console.line("No kubelet answers, so any pods are stopped without their preStop hooks.")
        }
        try await self.stop(includingPods: true)
    }

    /// Ends the node's process and its pods, which get their grace period.
    package func stopWithPods() async throws {
        try await self.endProcess()
        try await self.stopPods()
    }

    private func stopPods() async throws {
        let layout = ClusterLayout(self.options)
        let lock = Self.lock(layout)
        try await self.step("pods") {
            try await self.options.stopPods(logger: self.logger)
        }
        try await self.restoreHost(layout)
        withExtendedLifetime(lock) {}
    }

    package func reset(deletingVolumes: Bool, keepsProgram: Bool = true) async throws {
        try await self.disableService()
        try await self.endProcess()
        try await self.finishReset(deletingVolumes: deletingVolumes, keepsProgram: keepsProgram)
    }

    /// Takes the steps of a reset that follow the end of the process.
    package func finishReset(deletingVolumes: Bool, keepsProgram: Bool) async throws {
        let layout = ClusterLayout(self.options)
        let lock = Self.lock(layout)
        try await self.step("containers") {
            // A failed start saves no flags, and the external runtime's pods then belong to somebody else.
            if SavedSettings(dataDirectory: self.options.dataDirectory).record.settings[\.runtime.$endpoint] != nil {
                try await self.installed?.externalRuntime?.stopPods(removes: true, logger: self.logger)
            }
            try await RuntimeReset.run(self.options.runtimeConfiguration, keepsFiles: true, logger: self.logger)
        }
        try await self.restoreHost(layout)
        let etcd = self.installed?.externalStore.map { ["The cluster's objects stay in \($0.name)."] } ?? []
        // Pods may have written their first data since the plan was made.
        let volumes = ResetPlan.volumes(of: self.options)
        let kept = deletingVolumes ? [] : volumes
        let files = try await self.step("files") {
            if deletingVolumes { for root in volumes { VolumeDirectory(root: root).prepareRemoval() } }
            return try self.removeFiles(keeping: kept)
        }
        let flags = "--data-dir \(self.options.dataDirectory) --state-dir \(self.options.stateDirectory)"
        let advice = keepsProgram ? " To delete them: martlet reset --delete-volumes \(flags)" : ""
        let left = files + kept.map { "\($0) stays, because it holds data.\(advice)" } + etcd
        for line in left { self.console.line(line) }
        if left.isEmpty { self.console.line("Nothing of the cluster is left.") }
        withExtendedLifetime(lock) {}
    }

    /// Stops the node's systemd unit, if it has one.
    package func stopService() async throws {
        try await self.operation?.begin("service")
        try await ServiceUnit(self.options)?.stop()
    }

    /// Stops the node's service, and keeps it from starting at the next boot.
    package func disableService() async throws {
        try await self.operation?.begin("service")
        try await ServiceUnit(self.options)?.disable(console: self.console)
        try await OpenRCService(self.options)?.disable()
    }

    /// Runs one step, which the console and the operation's journal show.
    package func step<Result>(_ name: String, _ body: () async throws -> Result) async throws -> Result {
        try await self.operation?.begin(name)
        return try await self.console.step(name, body)
    }

    /// Keeps `martlet up` from starting a cluster that is being taken down.
    private static func lock(_ layout: ClusterLayout) -> ProcessLock? {
        guard Files.exists(layout.pidFile) else { return nil }
        // A full disk is no reason to leave the pods running.
        return try? ProcessLock(reserving: layout.pidFile)
    }

    private func restoreHost(_ layout: ClusterLayout) async throws {
        try await self.step("rules") {
            try await NftClient().remove(table: self.options.tableName, family: .inet)
            try await NftClient().remove(table: self.options.policyTableName, family: .inet)
            try await HostPortRules.remove()
        }
        try await self.step("links") { try await self.removeLinks() }
        try await self.step("mounts") { try self.unmountPods() }
        try await self.step("control groups") {
            for component in self.options.components { try await component.removeFromHost(self.options) }
            try await ControlGroups.remove(self.options.cgroupName)
            try await ControlGroups.removeSlice(self.options.cgroupName)
            do {
                try await ControlGroups.remove(self.options.systemCgroupName)
            } catch {
                // A process that crashed has left a helper program behind, which will not end by itself.
                try ControlGroups.killProcesses(in: self.options.systemCgroupName)
                try await ControlGroups.remove(self.options.systemCgroupName)
            }
        }
        try await self.step("kernel settings") {
            try await KernelSettingsRecord(layout).restore()
        }
    }

    /// Ends the process that holds the cluster's PID file.
    package func endProcess() async throws {
        try await self.step("process") { try await ProcessLock.endHolder(path: ClusterLayout(self.options).pidFile) }
    }

    /// Removes this node's member from the store, as `kubeadm reset` does, so that the quorum does not count it.
    /// - Parameter force: go on if the member cannot be removed.
    package func leaveStore(force: Bool) async throws {
        guard let options = self.installed else { return }
        let file = ClusterLayout(options).otherMembers
        let others = force ? file.readOrEmpty() : try file.readOrRefuse(so: "this node may stay a member of the store")
        guard !others.isEmpty, let membership = try? StoreMembership(options, logger: self.logger) else { return }
        try await self.operation?.begin("store member")
        do {
            try await membership.leave()
            // A reset that is repeated then does not depend on the others any more.
            try file.update([])
            self.console.line("This control plane was removed from the store's members.")
        } catch {
            let problem = "this control plane cannot be removed from the store's members (\(error))"
            guard force else {
                self.operation?.withdraw()
                throw BootstrapError(
                    .notReady,
                    "\(problem), and the others may need it for their quorum: start it and them, and try again. "
                        + "--force removes it all the same"
                )
            }
            self.console.warning(
                "\(problem). If the cluster is to go on, run `kubectl delete node \(options.nodeName)` "
                    + "or, without a quorum, \(command: .recover) on a control plane that is left."
            )
        }
    }

    private func removeLinks() async throws {
        try await PodBridge(options: self.options).remove()
        guard let settings = self.plan.parts.first?.marker.settings, settings[\.controlPlane.$endpoint] != nil,
            let ranges = settings[\.networking.$podCIDRs]
        else { return }
        try await PodRouter.remove(podRanges: ranges, tunnel: self.options.tunnelName)
    }

    /// Unmounts the pods' mounts, newest first. Disks that somebody mounted for the cluster stay.
    private func unmountPods() throws {
        let system = LinuxSystemCalls()
        let data = OwnedDirectory.data(self.options).place
        let places = ["kubelet", "sandboxes", "containers"].map { "\(data)/\($0)" }
        for place in [OwnedDirectory.state(self.options).place] + places {
            try system.unmount(below: place, includingIt: false)
        }
        try self.options.hostPaths?.release()
    }

    /// - Returns: a line for each other thing that stays.
    private func removeFiles(keeping kept: [String]) throws -> [String] {
        try DataDiskRecord.remove(self.options)
        if let kubeconfig = self.plan.kubeconfig {
            try Files.remove(kubeconfig)
            if self.options.suffix.isEmpty { rmdir("/etc/martlet") }
        }
        let contexts = self.plan.userKubeconfigs.compactMap { file -> String? in
            do {
                try file.remove()
                return nil
            } catch {
                return "The context \(file.context) stays in \(file.path): \(error)"
            }
        }
        try self.options.hostPaths?.remove()
        try NodeLog(self.options).remove()
        // The order is reversed because the state directory may be inside the data directory.
        let left = try self.plan.parts.reversed().flatMap { try $0.remove(keeping: kept) }
        return contexts + left
            + (self.plan.sharedKubeconfig.map { ["\($0) stays: it holds other clusters, too"] } ?? [])
    }
}

extension ResetPlan.Part {
    /// Removes the cluster's files, and then the directory itself if it was created with the cluster.
    /// - Parameter volumes: the directories that stay, by their real paths.
    /// - Returns: a line for each other thing that stays.
    func remove(keeping volumes: [String] = []) throws -> [String] {
        let place = self.directory.place
        let mounts = try LinuxSystemCalls().mountTable().entries(below: place).map(\.target)
        let removal = TreeRemoval(mountPoints: Set(mounts), kept: Set(volumes))
        let last = [OperationJournal.fileName, ClusterLayout.markerName]
        let own = try Files.names(in: place).filter { self.directory.isOwn($0) && !last.contains($0) }
        var left: [String] = []
        for path in own.map({ "\(place)/\($0)" }) {
            guard !removal.holdsKept(path) else {
                try removal.remove(path)
                continue
            }
            if let target = Files.linkTarget(path) { left.append("\(target) stays: \(path) was a link to it") }
            try removal.remove(path)
            if removal.holdsMount(path) { left.append("\(path) is a mount point: it is empty, and stays mounted") }
        }
        left += self.foreign.map { "\(place)/\($0) stays: it is not Martlet's" }
        // The journal and the marker are handled last, so that the reset can be resumed after a failure.
        guard !removal.holdsKept(place) else {
            var marker = self.marker
            marker.hasOnlyVolumes = true
            try marker.write(in: place)
            return left
        }
        for name in last { try Files.remove("\(place)/\(name)") }
        if removal.mountPoints.contains(place) {
            left.append("\(place) is a mount point: nothing of the cluster is left in it, and it stays mounted")
        } else if self.marker.wasMade, try Files.names(in: place).isEmpty {
            try Files.removeDirectory(place)
        }
        return left
    }
}
