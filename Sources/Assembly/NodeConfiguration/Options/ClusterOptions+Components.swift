package import APIServer
package import Controllers
internal import Glibc
package import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import NodeState
package import Settings
internal import Supervision
internal import Systemd
internal import Transport

/// The configurations of the components: their sections of the settings, and what a node decides for them.
extension ClusterOptions {
    /// The API path of the ConfigMap `cluster-info`, which is the only object that anonymous clients may ask for.
    package static let clusterInfoPath =
        "/api/v1/namespaces/\(BootstrapSigner.clusterInfo.namespace)/configmaps/\(BootstrapSigner.clusterInfo.name)"

    /// Applies the API server's settings, and reads the files that they name.
    package func apply(to configuration: inout APIServer.Configuration) throws {
        if self.isMultiNode { configuration.anonymousPaths?.insert(Self.clusterInfoPath) }
        configuration.features = self.featureGates
        configuration.encryptionProviderConfig = ClusterLayout(self).encryption
        configuration.takesBootstrapTokens = true
        configuration.audit = .cluster(path: ClusterLayout(self).auditLog)
        configuration.serviceCIDRs = self.serviceRanges.map(\.description)
        configuration.advertiseAddress = self.advertisedAddress
        configuration.nodeName = self.nodeName
        // NodeRestriction limits a node's writes to its own objects. DenyServiceExternalIPs keeps those who may write
        // a Service from intercepting traffic to any address (CVE-2020-8554).
        configuration.enabledAdmissionPlugins = ["NodeRestriction", "DenyServiceExternalIPs"]
        self.history.apply(to: &configuration, quotaBytes: self.builtInStoreQuotaBytes)
        try self.apiServer.apply(to: &configuration)
        let modes = Set(configuration.authorizationModes)
        guard modes.isSuperset(of: ["Node", "RBAC"]) || modes.contains("AlwaysAllow") else {
            let section = self.apiServer.authorization
            let setting: any AnySetting = section.configFile == nil ? section.$modes : section.$configFile
            throw setting.error("must include Node and RBAC, by which the components get their rights")
        }
    }

    /// Applies the controllers' settings.
    package func apply(to configuration: inout ControllerManager.Configuration) {
        configuration.clusterCIDRs = self.podRanges
        configuration.features = self.featureGates
        self.controllers.apply(to: &configuration)
    }

    /// The quota of the store; nil for an external one.
    package var builtInStoreQuotaBytes: Int64? { self.externalStore == nil ? Int64(self.store.quotaBytes) : nil }

    /// The path of the audit log; nil if there is none.
    package var auditLogPath: String? { self.apiServer.audit.path(default: ClusterLayout(self).auditLog) }

    /// The kubelet's configuration, without its certificates.
    package func kubeletConfiguration() throws -> Kubelet.Configuration {
        let layout = ClusterLayout(self)
        var section = self.kubelet
        section.hostnameOverride = self.nodeName
        section.nodeIP = self.nodeAddresses
        section.nodeLabels = self.marks.kubeletLabels
        section.registerWithTaints = self.node.taints
        section.cloudProvider = self.node.cloudProvider
        section.featureGates = self.featureGates
        section.containerRuntimeEndpoint = self.externalRuntime?.socket ?? layout.runtimeSocket
        section.rootDir = self.kubeletDirectory
        section.cgroupRoot = "/" + self.cgroupName
        section.clusterDomain = self.networking.dnsDomain
        section.clusterDNS = section.clusterDNS ?? self.dnsServiceAddresses
        section.address = section.address ?? IPAddress(self.anyAddress)
        section.podLogsDir = section.podLogsDir ?? self.podLogsDirectory
        section.staticPodPath = section.staticPodPath ?? layout.manifests
        if section.cgroupDriver == nil, self.externalRuntime == nil, UnitManager.system != nil {
            section.cgroupDriver = .systemd
        }
        var configuration = try section.configuration()
        configuration.certificateDirectory = nil
        configuration.externalIPs = self.node.externalIPs.map(\.description)
        configuration.ownsCgroupRoot = true
        configuration.hasOtherNodes = self.isMultiNode
        return configuration
    }

    /// Returns the problems of settings that do not fit the machine, or name files that cannot be used.
    package func componentProblems() -> SettingProblems {
        var problems = SettingProblems()
        self.checkFilesExist(&problems)
        guard problems.message == nil else { return problems }
        problems.add(failureOf: self.checkKubelet)
        guard !self.isWorker else { return problems }
        problems.add(failureOf: { _ = try self.scheduler.read() })
        problems.add(failureOf: self.checkAuditLog)
        problems.add(failureOf: self.checkAPIServer)
        problems.add(failureOf: { try self.apiServer.$encryptionConfigFile.read(EncryptionFile.validate) })
        problems.add(failureOf: { try self.externalStore?.checkFiles() })
        return problems
    }

    /// Adds a problem for each setting that names a file which is missing.
    func checkFilesExist(_ problems: inout SettingProblems) {
        for setting in self.settings.settings where setting.descriptor.traits.contains(.file) {
            if let path = setting.json.string, !Files.exists(path) { problems.add(setting, "does not exist") }
        }
    }

    private func checkAPIServer() throws {
        let unused = RenewableCertificate(chainPEM: "", privateKeyPEM: "")
        var server = APIServer.Configuration(tls: TLSServerConfiguration(certificate: unused))
        try self.apply(to: &server)
        _ = try self.dashboard.login(at: server.openIDIssuers, logger: Logger(label: "dashboard"))
    }

    private func checkKubelet() throws {
        // The defaults fit every machine.
        guard self.kubelet.settings.contains(where: { $0.isSet }) else { return }
        let kubelet = try self.kubeletConfiguration()
        if let cpus = kubelet.reservedCPUs,
            let online = Files.line("/sys/devices/system/cpu/online").flatMap({ CPUSet($0) }),
            !cpus.isSubset(of: online)
        {
            throw self.kubelet.$reservedSystemCPUs.error(
                "cannot be reserved: this machine has only the CPUs \(online)"
            )
        }
        let memory = Int64(MachineMemory.bytes)
        for (resource, capacity) in [("cpu", Int64(sysconf(Int32(_SC_NPROCESSORS_ONLN)))), ("memory", memory)] {
            guard let reserved = kubelet.reserved[resource], reserved > Quantity(capacity) else { continue }
            let other = self.kubelet.$kubeReserved
            throw self.kubelet.$systemReserved.error(
                "and \(other) take \(reserved) of \(resource), of only \(capacity)"
            )
        }
    }

    /// Throws unless the audit log, or the nearest of its directories that exists, can be written.
    private func checkAuditLog() throws {
        guard let path = self.apiServer.audit.path(default: nil), path != "-" else { return }
        let place = Files.nearestExisting(path)
        let isDirectory = access(place + "/.", F_OK) == 0
        guard isDirectory == (place == path) || geteuid() == 0 && access(place, W_OK) != 0 else { return }
        throw self.apiServer.audit.$logPath.error("cannot be used: no file can be written there")
    }
}
