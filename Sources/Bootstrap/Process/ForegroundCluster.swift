internal import Core
internal import Glibc
internal import Linux
internal import Logging

/// Runs a cluster in this process until it is told to end.
struct ForegroundCluster {
    let options: ClusterOptions
    let console: Console
    let logger: Logger
    /// The file descriptor for reporting readiness, if anybody waits for it.
    let report: Descriptor?
    /// The lock that the starting command has handed on, if any.
    let lock: ProcessLock?

    func run() async throws {
        let layout = ClusterLayout(self.options)
        try await (self.lock ?? ProcessLock(path: layout.pidFile)).holding { try await self.serve(layout) }
    }

    private func serve(_ layout: ClusterLayout) async throws {
        OOMProtection.apply()
        SystemCgroup.join(self.options.systemCgroupName)
        let isWorker = self.options.isWorker
        let role = isWorker ? "worker" : self.options.endpoint == nil ? "cluster" : "control plane"
        self.console.line("Starting a \(role) on \(self.options.nodeName) (\(self.options.nodeAddress))")
        let next =
            isWorker
            ? "`kubectl get nodes` on the control plane shows this node"
            : "export KUBECONFIG=\(self.options.kubeconfigPath)"
        try await ComponentRun.untilSignalled {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("log rotation") {
                    try await LogRotation(path: layout.logFile).run(clock: CoalescingClock.system)
                }
                group.addPart("cluster") {
                    try await self.runNode {
                        self.console.line("Ready after \(self.console.elapsed): \(next)")
                        if self.options.hasExternalNetwork {
                            self.console.line(
                                "The Node is NotReady until a CNI provider has configured /etc/cni/net.d."
                            )
                        }
                        if let report = self.report { ReadyReport.send(to: report) }
                    }
                }
                try await group.next()
            }
        }
        self.console.line("Stopped. Containers go on running; `martlet stop --all` stops them.")
    }

    private func runNode(didBecomeReady: @escaping @Sendable () async throws -> Void) async throws {
        if self.options.isWorker {
            let worker = WorkerNode(options: self.options, console: self.console, logger: self.logger)
            return try await worker.run(didBecomeReady: didBecomeReady)
        }
        var options = self.options
        let supervisor = Supervisor()
        while true {
            do {
                return try await Cluster(options, supervisor: supervisor, console: self.console, logger: self.logger)
                    .run(didBecomeReady: didBecomeReady)
            } catch is AuthorityRotated {
                self.logger.notice("restarting with the rotated CA")
                options.forcesNewCluster = false
            }
        }
    }
}

extension ForegroundCluster {
    /// Lowers `oom_score_adj`, so that the OOM killer takes pods before the components that run them.
    enum OOMProtection {
        /// As Kubernetes' kubelet and kube-proxy give themselves (`--oom-score-adj`). Containers have scores of their
        /// own.
        private static let score = "-999"

        /// Takes effect for this process, and for what it starts. Where the kernel does not allow it, all stays as it
        /// is.
        static func apply() {
            try? Files.write(Array(Self.score.utf8), to: "/proc/self/oom_score_adj")
        }
    }
}

extension ForegroundCluster {
    /// The control group of the cluster's own processes. The kernel weighs it as one beside each of the machine's other
    /// groups, so that the cluster gets its part of the processors however many programs are busy elsewhere: as systemd
    /// does with Kubernetes' kubelet and runtime, which are services.
    enum SystemCgroup {
        /// Puts this process, and what it starts, into the group. Where there are no control groups, or none can be
        /// made, things stay as they are.
        static func join(_ name: String) {
            // A service has a group of its own, by which systemd knows it.
            let own = Files.line("/proc/self/cgroup") ?? ""
            guard !own.split(separator: "\n").contains(where: { $0.hasSuffix(".service") }),
                let mounts = try? LinuxSystemCalls().mountTable(),
                let directory = CgroupLayout(mounts).directory(name, controller: "cpu")
            else { return }
            try? Files.makeDirectories(directory)
            try? Files.write(Array("0".utf8), to: "\(directory)/cgroup.procs")
        }
    }
}
