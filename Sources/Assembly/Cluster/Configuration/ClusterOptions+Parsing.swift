internal import APIServer
internal import ArgumentParser
internal import Core
internal import Logs
internal import Proxy

extension ClusterOptions {
    private struct AllFlags: ParsableArguments {
        @OptionGroup var node: NodeFlags
        @OptionGroup var local: LocalCluster.Flags
    }

    /// The flags that commands record for a node, and that cannot be given on a command line. Earlier versions recorded
    /// the worker role as `--worker`.
    static let recordedFlags: Set = ["--role", "--has-store", "--kubeadm-cluster", "--worker"]

    /// Parses a node's flags. Throws for the first invalid value.
    /// - Parameter families: the IP families to use if the flags name none; by default the machine's.
    init(flags: [String: String], preferring families: [IPFamily]? = nil) throws {
        let parsed = try AllFlags.checked(SavedFlags.arguments(flags.filter { !Self.recordedFlags.contains($0.key) }))
        let node = parsed.node
        let local = parsed.local
        self = try node.cluster.options(preferring: local.networks()?.map(\.family) ?? families)
        self.givenFlags = flags.filter { Setting.isSet($0.key, to: $0.value) && $0.key != "--worker" }
        self.role = NodeRole(flags: flags)
        self.hasStore = flags["--has-store"] == "true"
        self.isInKubeadmCluster = flags["--kubeadm-cluster"] == "true"
        self.localNodes = try local.shape(families: self.families)
        try node.network.apply(to: &self)
        self.addOns = try node.addOns(in: self)
        self.proxyPorts = try node.proxy.ports(in: self)
        self.serviceRouting = try node.routing.routing()
        self.metrics = try node.metrics.listener(in: self)
        self.externalStore = try node.etcd.store()
        try node.store.apply(to: &self)
        try node.runtime.apply(to: &self)
        self.marks = try node.marks.marks(isWorker: self.isWorker)
        self.admission = try node.admission.options(defaults: .cluster)
        self.audit = try node.audit.configuration(defaults: .cluster(path: ClusterLayout(self).auditLog))
        guard let format = LogFormat(rawValue: node.loggingFormat) else {
            throw BootstrapError(.badOption, "--logging-format \(node.loggingFormat) is neither text nor json")
        }
        self.logFormat = format
        self.backupSchedule = try node.backup.schedule()
        if self.isWorker, self.backupSchedule?.includesVolumes == false { self.backupSchedule = nil }
        if self.isWorker, !self.isNodeAddressFixed {
            self.nodeAddress = self.endpoint.flatMap(self.address(towards:)) ?? self.nodeAddress
        }
        if self.isMultiNode, !self.isSecondNodeAddressFixed {
            self.secondNodeAddress = self.detectSecondAddress(beside: self.nodeAddress)
        }
        try self.checkRole()
    }

    /// Throws for a setting that has no meaning in the node's role.
    private func checkRole() throws {
        guard self.localNodes == nil || self.role == .single && self.externalRuntime == nil else {
            throw BootstrapError(.badOption, "--nodes is only for `martlet up`, and only with the built-in runtime")
        }
        guard self.role == .single else { return }
        let isRouted = ![.auto, .external].contains(self.networkBackend) && self.localNodes == nil
        let timing = self.localNodes == nil ? self.storeTiming : .cluster
        let usual = StoreTiming.cluster
        let unused = [
            ("--control-plane-endpoint", self.endpoint != nil), ("--control-plane-vip", self.virtualIP != nil),
            ("--network-backend", isRouted),
            ("--heartbeat-interval", timing.heartbeatMilliseconds != usual.heartbeatMilliseconds),
            ("--election-timeout", timing.electionMilliseconds != usual.electionMilliseconds),
        ]
        for (flag, isSet) in unused where isSet {
            let value = self.givenFlags[flag] ?? ""
            throw BootstrapError(
                .badOption,
                "\(flag) \(value) is for a cluster of several machines: use `martlet init`"
            )
        }
    }
}
