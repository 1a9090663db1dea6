internal import APIServer
internal import ArgumentParser
internal import Core
internal import Glibc
internal import Identity
internal import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Scheduler
internal import Store
internal import Systemd
internal import Transport

/// The settings that are parsed with the flags of the standalone components, so that they mean the same in both cases.
extension ClusterOptions {
    /// The flags of `martlet apiserver` that `--kube-apiserver-arg` passes on.
    struct ServerFlags: ParsableArguments {
        @OptionGroup var access: AccessFlags
        @OptionGroup var requests: RequestFlags
        @OptionGroup var services: APIServerServiceFlags
        @OptionGroup var tokens: APIServerTokenFlags
        @OptionGroup var history: HistoryFlags
        @OptionGroup var versions: APIVersionFlags
        @OptionGroup var dashboard: DashboardFlags
        @Option(help: "EncryptionConfiguration file, such as one for KMS, to use instead of the cluster's own keys.")
        var encryptionProviderConfig: String?
        @Option(help: "Reach aggregated API servers at their endpoints rather than their cluster IPs.")
        var enableAggregatorRouting = false
    }

    /// The value that was set for a flag of a component.
    func value(of name: String, for component: Setting.Component) -> String? { self.givenFlags[component.flag(name)] }

    /// The user's EncryptionConfiguration; nil if the cluster's own keys encrypt the Secrets.
    var userEncryptionPath: String? { self.value(of: "encryption-provider-config", for: .apiServer)?.nonEmpty }

    private func arguments(of component: Setting.Component) -> [String] {
        Setting.all.filter { $0.component == component }.flatMap { setting -> [String] in
            guard let value = self.givenFlags[setting.flag], !value.isEmpty || setting.form != .path else { return [] }
            let values = setting.form == .repeated ? value.split(separator: ",").map(String.init) : [value]
            return values.map { "\(setting.ownFlag)=\($0)" }
        }
    }

    /// Applies the API server's settings, and reads the files that they name.
    func apply(to configuration: inout APIServer.Configuration) throws {
        if self.isMultiNode { configuration.anonymousPaths?.insert(ClusterInfo.path) }
        configuration.history = HistoryRetention(quotaBytes: self.builtInStoreQuotaBytes)
        configuration.recordsUsageCharts = true
        configuration.features = self.features
        if !self.arguments(of: .apiServer).isEmpty { try self.applyServerFlags(to: &configuration) }
        configuration.encryptionProviderConfig = self.userEncryptionPath ?? ClusterLayout(self).encryption
        configuration.takesBootstrapTokens = true
        configuration.audit = self.audit
        configuration.serviceCIDRs = self.serviceRanges.map(\.description)
        configuration.advertiseAddress = self.nodeAddress
        self.admission.apply(to: &configuration)
    }

    private func applyServerFlags(to configuration: inout APIServer.Configuration) throws {
        let flags = try ServerFlags.checked(self.arguments(of: .apiServer))
        flags.tokens.applyIssuers(to: &configuration)
        try flags.services.apply(to: &configuration)
        try flags.access.apply(to: &configuration)
        try flags.requests.apply(to: &configuration)
        try flags.versions.apply(to: &configuration.features)
        try flags.history.apply(to: &configuration, quotaBytes: self.builtInStoreQuotaBytes)
        _ = try flags.dashboard.login(at: configuration.openIDIssuers, logger: Logger(label: "dashboard"))
        let modes = Set(configuration.authorizationModes)
        guard modes.isSuperset(of: ["Node", "RBAC"]) || modes.contains("AlwaysAllow") else {
            let flag = configuration.files.authorization == nil ? "--authorization-mode" : "--authorization-config"
            throw BootstrapError(
                .badOption,
                "\(flag) must include Node and RBAC, by which the components get their rights"
            )
        }
        configuration.routesToEndpoints = flags.enableAggregatorRouting
    }

    /// The quota of the store; nil for an external one.
    var builtInStoreQuotaBytes: Int64? {
        self.externalStore == nil
            ? Int64(self.storeQuotaBytes ?? StoreMemberConfiguration(dataDirectory: "").quotaBytes) : nil
    }

    /// True if the API server serves the dashboard.
    var servesDashboard: Bool { self.value(of: "dashboard", for: .apiServer) == "true" }

    /// The settings of that dashboard.
    func dashboardFlags() throws -> DashboardFlags { try ServerFlags.checked(self.arguments(of: .apiServer)).dashboard }

    /// The settings that `--kube-controller-manager-arg` passes on.
    func controllerFlags() throws -> ControllerFlags {
        try ControllerFlags.checked(self.arguments(of: .controllerManager))
    }

    /// The kubelet's configuration, without its certificates.
    func kubeletConfiguration() throws -> Kubelet.Configuration {
        let layout = ClusterLayout(self)
        let defaults = [
            "--hostname-override": self.nodeName, "--node-ip": FamilyList.text(self.nodeAddresses),
            "--container-runtime-endpoint": self.externalRuntime?.socket ?? layout.runtimeSocket,
            "--root-dir": self.kubeletDirectory, "--pod-logs-dir": self.podLogsDirectory,
            "--pod-manifest-path": layout.manifests,
            "--cluster-dns": self.dnsServiceAddress, "--cluster-domain": self.domain, "--address": self.anyAddress,
            "--port": "\(self.kubeletPort)", "--healthz-port": "0", "--cgroup-root": "/" + self.cgroupName,
            "--cgroup-driver": self.externalRuntime == nil && UnitManager.system != nil ? "systemd" : "cgroupfs",
            "--seccomp-default": "\(self.seccompDefault)", "--pod-max-pids": "\(self.podProcessesMax)",
        ]
        let flags = try KubeletFlags.checked(SavedFlags.arguments(defaults) + self.arguments(of: .kubelet))
        var configuration: Kubelet.Configuration
        do {
            configuration = try flags.settings()
        } catch {
            throw BootstrapError(.badOption, "kubelet: \(error)")
        }
        configuration.certificateDirectory = nil
        configuration.hasOtherNodes = self.isMultiNode
        configuration.hasCloudProvider = self.hasCloudProvider
        configuration.features = self.features
        configuration.nodeLabels = self.marks.kubeletLabels
        configuration.nodeTaints = self.marks.taints
        return configuration
    }

    private func checkKubelet() throws {
        let kubelet = try self.kubeletConfiguration()
        if kubelet.givesOutCPUs, kubelet.reservedCPUs == nil,
            kubelet.systemReserved["cpu"] ?? kubelet.kubeReserved["cpu"] == nil
        {
            let remedy = "set kubelet.reservedSystemCPUs, or cpu in kubelet.systemReserved"
            throw BootstrapError(.badOption, "--cpu-manager-policy static needs reserved CPUs: \(remedy)")
        }
        if let cpus = kubelet.reservedCPUs,
            let online = Files.line("/sys/devices/system/cpu/online").flatMap({ CPUSet($0) }),
            !cpus.isSubset(of: online)
        {
            throw BootstrapError(.badOption, "--reserved-cpus \(cpus): this machine has only the CPUs \(online)")
        }
        let memory = Int64(sysconf(Int32(_SC_PHYS_PAGES))) * Int64(sysconf(Int32(_SC_PAGESIZE)))
        for (resource, capacity) in [("cpu", Int64(sysconf(Int32(_SC_NPROCESSORS_ONLN)))), ("memory", memory)] {
            guard let reserved = kubelet.reserved[resource], reserved > Quantity(capacity) else { continue }
            throw BootstrapError(
                .badOption,
                "--system-reserved and --kube-reserved take \(reserved) of \(resource), of only \(capacity)"
            )
        }
    }

    /// Throws unless the audit log, or the nearest of its directories that exists, can be written.
    private func checkAuditLog() throws {
        guard let path = self.audit?.path, path != "-", self.givenFlags["--audit-log-path"] != nil else { return }
        var place = path
        while !Files.exists(place), place != "/" { place = Files.parent(place) }
        let isDirectory = access(place + "/.", F_OK) == 0
        guard isDirectory == (place == path) || geteuid() == 0 && access(place, W_OK) != 0 else { return }
        throw BootstrapError(.badOption, "--audit-log-path \(path): no file can be written there")
    }

    /// Throws for the first setting of a component that is wrong, or names a file that cannot be used.
    func checkComponents() throws {
        if !self.arguments(of: .kubelet).isEmpty { try self.checkKubelet() }
        if let path = self.foreignShimPath, !Files.exists(path) {
            throw BootstrapError(.file, "--runtime-shim \(path) does not exist")
        }
        guard !self.isWorker else { return }
        _ = try SchedulerSettings(self)
        try self.controllerFlags().check()
        try self.checkAuditLog()
        let unused = RenewableCertificate(chainPEM: "", privateKeyPEM: "")
        var server = APIServer.Configuration(tls: TLSServerConfiguration(certificate: unused))
        try self.apply(to: &server)
        if let path = self.userEncryptionPath { _ = try EncryptionKeys.names(in: path) }
        try self.externalStore?.checkFiles()
    }
}
