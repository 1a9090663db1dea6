package import Documents
package import Kubelet
internal import KubernetesAPI
internal import Linux
package import Settings

extension KubeletSection {
    package func validate(_ problems: inout SettingProblems) {
        self.validateResources(&problems)
        if let key = self.nodeLabels.keys.filter({ !KubeletLabels.isAllowed($0) }).min() {
            problems.add(self.$nodeLabels, "is a label that a node may not give itself", item: key)
        }
        let ids = self.userNamespaces.idsPerPod
        if self.userNamespaces.$idsPerPod.isChanged, Int64(UInt32.max) / ids <= Int64(self.maxPods) {
            problems.add(self.userNamespaces.$idsPerPod, "leaves too few IDs: lower it, or \(self.$maxPods)")
        }
        if !self.preloadedImagesVerificationAllowlist.isEmpty, self.imagePullCredentialsVerificationPolicy != .unlisted
        {
            let policy = self.$imagePullCredentialsVerificationPolicy
            problems.add(
                self.$preloadedImagesVerificationAllowlist,
                "needs \(policy) \(ImageVerification.unlisted.rawValue)"
            )
        }
        let providers = (file: self.$imageCredentialProviderConfig, programs: self.$imageCredentialProviderBinDir)
        if providers.file.isSet, !providers.programs.isSet {
            problems.add(providers.file, "needs \(providers.programs)")
        }
        if providers.programs.isSet, !providers.file.isSet {
            problems.add(providers.programs, "needs \(providers.file)")
        }
        for signal in self.evictionSoft?.values.keys.sorted() ?? []
        where self.evictionSoftGracePeriod[signal] ?? .zero == .zero {
            problems.add(
                self.$evictionSoft,
                "needs a time above zero in \(self.$evictionSoftGracePeriod)",
                item: signal
            )
        }
        if self.imageGCLowThresholdPercent >= max(self.imageGCHighThresholdPercent, 1) {
            let high = self.$imageGCHighThresholdPercent
            problems.add(self.$imageGCLowThresholdPercent, "must be below \(high) \(high.wrappedValue)")
        }
        if self.imageMaximumGCAge != .zero, self.imageMaximumGCAge <= self.imageMinimumGCAge {
            problems.add(self.$imageMaximumGCAge, "must be greater than \(self.$imageMinimumGCAge)")
        }
        if self.shutdownPeriod.critical > self.shutdownPeriod.total {
            problems.add(self.$shutdownGracePeriodCriticalPods, "must not be longer than \(self.$shutdownGracePeriod)")
        }
        if !self.shutdownGracePeriodByPodPriority.isEmpty, self.shutdownPeriod.total != .zero {
            problems.add(
                self.$shutdownGracePeriod,
                "must not be given together with \(self.$shutdownGracePeriodByPodPriority)"
            )
        }
    }

    private func validateResources(_ problems: inout SettingProblems) {
        let enforced = self.$enforceNodeAllocatable
        if self.enforcement.contains(.pods), !self.cgroupsPerQOS {
            problems.add(enforced, "needs \(self.$cgroupsPerQOS)", item: "pods")
        }
        for (prefix, cgroup) in [("kube-", self.$kubeReservedCgroup), ("system-", self.$systemReservedCgroup)] {
            guard cgroup.wrappedValue.isEmpty,
                let name = self.enforceNodeAllocatable.first(where: { $0.hasPrefix(prefix) })
            else { continue }
            problems.add(enforced, "needs \(cgroup)", item: name)
        }
        if self.cpuManagerPolicy == .static, self.reservedSystemCPUs == nil,
            self.systemReserved["cpu"] ?? self.kubeReserved["cpu"] == nil
        {
            problems.add(
                self.$cpuManagerPolicy,
                "needs reserved CPUs: set \(self.$reservedSystemCPUs), or cpu in \(self.$systemReserved)"
            )
        }
    }

    private var enforcement: Set<NodeEnforcement> {
        Set(self.enforceNodeAllocatable.compactMap(NodeEnforcement.init(rawValue:)))
    }

    /// The time for a shutdown, and its part for critical pods. The defaults apply only if no period is set.
    private var shutdownPeriod: (total: Duration, critical: Duration) {
        let isSet = self.$shutdownGracePeriod.isSet
        let isDefault = !isSet && self.shutdownGracePeriodByPodPriority.isEmpty
        return (
            isSet || isDefault ? self.shutdownGracePeriod : .zero,
            self.shutdownGracePeriodCriticalPods ?? (isDefault ? .seconds(30) : .zero)
        )
    }

    /// Returns the kubelet's configuration, without its serving certificate.
    /// - Throws: `BootstrapError` for a setting that does not fit the machine or the feature gates.
    package func configuration() throws -> Kubelet.Configuration {
        var configuration = Kubelet.Configuration(
            nodeName: self.hostnameOverride ?? NodeAddress.hostName(),
            nodeIPs: self.nodeIP.flatMap { $0.isEmpty ? nil : $0.map(\.description) } ?? [NodeAddress.detect()],
            runtimeSocketPath: String(self.containerRuntimeEndpoint.trimmingPrefix("unix://"))
        )
        configuration.areNodeIPsDetected = self.nodeIP?.isEmpty ?? true
        configuration.registersNode = self.registerNode
        configuration.nodeLabels = self.nodeLabels
        configuration.nodeTaints = self.registerWithTaints
        configuration.hasCloudProvider = self.cloudProvider != nil
        configuration.providerID = self.providerID
        configuration.maxPods = self.maxPods
        configuration.features = self.featureGates
        try self.applyServers(to: &configuration)
        try self.applyPods(to: &configuration)
        try self.applyResources(to: &configuration)
        self.applyEviction(to: &configuration)
        return configuration
    }

    private func applyServers(to configuration: inout Kubelet.Configuration) throws {
        configuration.address =
            self.address?.description ?? (configuration.nodeIPs.joined().contains(":") ? "::" : "0.0.0.0")
        configuration.port = self.port
        configuration.healthzPort = self.healthzPort == 0 ? nil : Int(self.healthzPort)
        configuration.healthzAddress = self.healthzBindAddress
        configuration.certificateDirectory = self.certDir ?? "\(self.rootDir)/pki"
        configuration.requestsServerCertificate = self.serverTLSBootstrap
        configuration.clientCAPEM = try self.authentication.x509.$clientCAFile.read()
        configuration.clientCAPath = self.authentication.x509.clientCAFile
        configuration.access.allowsAnonymous = self.authentication.anonymous.enabled
        configuration.access.reviewsTokens = self.authentication.webhook.enabled
        configuration.access.tokenLifetime = self.authentication.webhook.cacheTTL
        configuration.access.authorization = self.authorization.mode
        configuration.access.allowedLifetime = self.authorization.webhook.cacheAuthorizedTTL
        configuration.access.deniedLifetime = self.authorization.webhook.cacheUnauthorizedTTL
    }

    private func applyPods(to configuration: inout Kubelet.Configuration) throws {
        if self.$imagePullCredentialsVerificationPolicy.isSet, !self.featureGates.has(.kubeletEnsureSecretPulledImages)
        {
            throw self.$imagePullCredentialsVerificationPolicy.error(
                "needs the feature gate KubeletEnsureSecretPulledImages"
            )
        }
        configuration.rootDirectory = self.rootDir
        configuration.podManifestPath = self.staticPodPath
        configuration.podLogsDirectory = self.podLogsDir ?? configuration.podLogsDirectory
        configuration.logMaxBytes = self.containerLogMaxSize.value
        configuration.logMaxFiles = self.containerLogMaxFiles
        configuration.clusterDNS = self.clusterDNS?.map(\.description) ?? configuration.clusterDNS
        configuration.clusterDomain = self.clusterDomain
        configuration.resolvConfPath = self.resolvConf
        configuration.crashBackOffMax = self.crashLoopBackOff.maxContainerRestartPeriod
        configuration.filtersAllCalls = self.seccompDefault
        configuration.podProcessesMax = self.podPidsLimit
        configuration.allowedUnsafeSysctls = self.allowedUnsafeSysctls
        configuration.imageVerification = self.imagePullCredentialsVerificationPolicy
        configuration.unverifiedImages = self.preloadedImagesVerificationAllowlist
        configuration.credentialProviders = try self.credentialProviders()
        configuration.userIDsPerPod = self.userNamespaces.idsPerPod
        let byPriority = self.shutdownGracePeriodByPodPriority.sorted { $0.priority < $1.priority }
        let (total, critical) = self.shutdownPeriod
        configuration.shutdownPeriods = byPriority + ShutdownPeriod.periods(total: total, critical: critical)
    }

    private func credentialProviders() throws -> [CredentialProvider] {
        guard let text = try self.$imageCredentialProviderConfig.read(),
            let directory = self.imageCredentialProviderBinDir
        else { return [] }
        do {
            return try CredentialProvider.all(in: Array(text.utf8), programs: directory)
        } catch {
            throw self.$imageCredentialProviderConfig.error("cannot be used: \("\(error)")")
        }
    }

    private func applyMemoryQoS(to configuration: inout Kubelet.Configuration) throws {
        guard self.featureGates.has(.memoryQoS) else {
            let problem = "needs the feature gate MemoryQoS, which is off: unset it, or switch the gate on"
            if self.memoryReservationPolicy != .none { throw self.$memoryReservationPolicy.error("\(problem)") }
            // Kubernetes lets its former default pass, since many files have it.
            if let factor = self.memoryThrottlingFactor, factor != 0.9 {
                throw self.$memoryThrottlingFactor.error("\(problem)")
            }
            return
        }
        configuration.memoryThrottlingFactor = self.memoryThrottlingFactor
        configuration.memoryReservation = self.memoryReservationPolicy
    }

    private func applyResources(to configuration: inout Kubelet.Configuration) throws {
        if self.failCgroupV1, try !CgroupLayout.current().isUnified {
            throw self.$failCgroupV1.error("is set, and this machine has cgroup v1: set it to false")
        }
        configuration.cgroupDriver = self.cgroupDriver ?? .cgroupfs
        configuration.refusesCgroupV1 = self.failCgroupV1
        configuration.cgroupRoot = self.cgroupRoot.nonEmpty ?? "/"
        configuration.groupsPods = self.cgroupsPerQOS
        configuration.enforcesCPULimits = self.cpuCFSQuota
        configuration.killsSingleProcessForMemory = self.singleProcessOOMKill
        configuration.swapBehavior = self.memorySwap.swapBehavior
        try self.applyMemoryQoS(to: &configuration)
        configuration.nodeEnforcement = self.enforcement
        configuration.kubeReserved = self.kubeReserved
        configuration.systemReserved = self.systemReserved
        configuration.kubeReservedCgroup = self.kubeReservedCgroup
        configuration.systemReservedCgroup = self.systemReservedCgroup
        configuration.reservedCPUs = self.reservedSystemCPUs.flatMap { $0.count == 0 ? nil : $0 }
        configuration.givesOutCPUs = self.cpuManagerPolicy == .static
        configuration.cpuManagerReconcilePeriod = self.cpuManagerReconcilePeriod
        configuration.topologyPolicy = self.topologyManagerPolicy
        configuration.topologyScope = self.topologyManagerScope
    }

    private func applyEviction(to configuration: inout Kubelet.Configuration) {
        func thresholds(_ given: Thresholds?, grace: [String: Duration]) -> [EvictionThreshold] {
            EvictionSignal.allCases.compactMap { signal in
                let name = signal.rawValue
                guard let value = given?.values[name] else { return nil }
                return EvictionThreshold(
                    signal: signal,
                    value: value,
                    grace: grace[name] ?? .zero,
                    minReclaim: self.evictionMinimumReclaim[name]
                )
            }
        }
        let given =
            thresholds(self.evictionHard, grace: [:])
            + thresholds(self.evictionSoft, grace: self.evictionSoftGracePeriod)
        let keepsDefaults = self.evictionHard == nil || self.mergeDefaultEvictionSettings
        let all = keepsDefaults ? EvictionThreshold.addingDefaults(to: given) : given
        // As in Kubernetes, these two percentages switch a threshold off.
        configuration.evictionThresholds = all.filter { $0.value != .share(0) && $0.value != .share(1) }
        configuration.evictionPressureTransitionPeriod = self.evictionPressureTransitionPeriod
        configuration.evictionMaxPodGraceSeconds = self.evictionMaxPodGracePeriod
        configuration.imageHighThresholdPercent = self.imageGCHighThresholdPercent
        configuration.imageLowThresholdPercent = self.imageGCLowThresholdPercent
        configuration.imageAgeMin = self.imageMinimumGCAge
        configuration.imageAgeMax = self.imageMaximumGCAge == .zero ? nil : self.imageMaximumGCAge
        // Given percentages are of the whole disk. Images must also go before pods do, at thresholds that were given.
        let hasDiskThreshold = given.contains { $0.signal.rawValue.hasSuffix("fs.available") }
        if hasDiskThreshold || self.$imageGCHighThresholdPercent.isSet || self.$imageGCLowThresholdPercent.isSet {
            configuration.imageCapacityMax = nil
        }
    }
}

extension EvictionThreshold.Value: SettingValue {
    package static var form: SettingForm { .text("a quantity such as 100Mi, or a percentage") }

    package init(json: JSONValue) throws(InvalidSetting) {
        guard let text = json.string, text.hasSuffix("%") else {
            self = .amount(try Self.required(try? Quantity(json: json)))
            return
        }
        guard let percent = Double(text.dropLast()), (0...100).contains(percent) else {
            throw InvalidSetting("must be a percentage from 0% to 100%")
        }
        self = .share(percent / 100)
    }

    package var json: JSONValue {
        switch self {
        case .amount(let quantity): quantity.json
        // The rounding undoes the error of the division by 100.
        case .share(let share), .limitedShare(let share):
            .string(JSONValue.double((share * 1e12).rounded() / 1e10).text + "%")
        }
    }
}
