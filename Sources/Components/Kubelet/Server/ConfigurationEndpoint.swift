internal import Core
internal import Documents
internal import KubernetesAPI

/// `/configz`: the settings that the kubelet runs with, as the fields of a `KubeletConfiguration`.
struct ConfigurationEndpoint {
    let configuration: Kubelet.Configuration

    var json: JSONValue { ["kubeletconfig": self.fields] }

    private var fields: JSONValue {
        let configuration = self.configuration
        var fields: JSONObject = [
            "kind": "KubeletConfiguration", "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "enableServer": .bool(configuration.port != nil),
            "address": .string(configuration.address),
            "port": .integer(Int64(configuration.port ?? 0)),
            "authentication": self.authentication,
            "authorization": self.authorization,
            "clusterDomain": .string(configuration.clusterDomain),
            "clusterDNS": .array(configuration.clusterDNS.map { .string($0) }),
            "resolvConf": .string(configuration.resolvConfPath),
            "seccompDefault": .bool(configuration.filtersAllCalls),
            "memorySwap": ["swapBehavior": .string(configuration.swapBehavior.rawValue)],
            "memoryReservationPolicy": .string(configuration.memoryReservation.rawValue),
            "maxPods": .integer(Int64(configuration.maxPods)),
            "podLogsDir": .string(configuration.podLogsDirectory),
            "containerLogMaxSize": .string(Quantity(configuration.logMaxBytes, format: .binarySI).description),
            "containerLogMaxFiles": .integer(Int64(configuration.logMaxFiles)),
            "cgroupRoot": .string(configuration.cgroupRoot),
            "cgroupsPerQOS": .bool(configuration.groupsPods),
            "cgroupDriver": .string(configuration.cgroupDriver.rawValue),
            "crashLoopBackOff": ["maxContainerRestartPeriod": Self.text(configuration.crashBackOffMax)],
            "cpuCFSQuota": .bool(configuration.enforcesCPULimits),
            "singleProcessOOMKill": .bool(configuration.killsSingleProcessForMemory),
            "podPidsLimit": .integer(configuration.podProcessesMax),
            "enforceNodeAllocatable": .array(self.enforcement),
            "healthzPort": .integer(Int64(configuration.healthzPort ?? 0)),
            "healthzBindAddress": .string(configuration.healthzAddress),
            "evictionHard": self.evictionHard,
            "evictionPressureTransitionPeriod": Self.text(configuration.evictionPressureTransitionPeriod),
            "evictionMaxPodGracePeriod": .integer(configuration.evictionMaxPodGraceSeconds),
            "imageGCHighThresholdPercent": .integer(Int64(configuration.imageHighThresholdPercent)),
            "imageGCLowThresholdPercent": .integer(Int64(configuration.imageLowThresholdPercent)),
            "imageMinimumGCAge": Self.text(configuration.imageAgeMin),
            "imageMaximumGCAge": Self.text(configuration.imageAgeMax ?? .zero),
            "containerRuntimeEndpoint": .string("unix://" + configuration.runtimeSocketPath),
            "registerNode": .bool(configuration.registersNode),
            "cpuManagerPolicy": .string(configuration.givesOutCPUs ? CPUManager.policyName : "none"),
            "cpuManagerReconcilePeriod": Self.text(configuration.cpuManagerReconcilePeriod),
            "topologyManagerPolicy": .string(configuration.topologyPolicy.rawValue),
            "topologyManagerScope": .string(configuration.topologyScope.rawValue),
            "enableDebuggingHandlers": .bool(true),
        ]
        for member in self.isolation.members { fields[member.key] = member.value }
        for (name, amounts) in [
            ("kubeReserved", configuration.kubeReserved), ("systemReserved", configuration.systemReserved),
        ] where !amounts.isEmpty {
            fields[name] = .object(
                JSONObject(amounts.sorted { $0.key < $1.key }.map { ($0.key, .string($0.value.description)) })
            )
        }
        fields["memoryThrottlingFactor"] = configuration.memoryThrottlingFactor.map { .double($0) }
        if let cpus = configuration.reservedCPUs { fields["reservedSystemCPUs"] = .string("\(cpus)") }
        if !configuration.shutdownPeriods.isEmpty {
            fields["shutdownGracePeriodByPodPriority"] = .array(
                configuration.shutdownPeriods.map { period in
                    [
                        "priority": .integer(Int64(period.priority)),
                        "shutdownGracePeriodSeconds": .integer(Int64(period.duration / .seconds(1))),
                    ]
                }
            )
        }
        let features = Feature.allCases.filter(configuration.features.has).map { ($0.rawValue, JSONValue.bool(true)) }
        if !features.isEmpty { fields["featureGates"] = .object(JSONObject(features)) }
        if let path = configuration.podManifestPath { fields["staticPodPath"] = .string(path) }
        return .object(fields)
    }

    /// The settings that keep pods apart.
    private var isolation: JSONObject {
        [
            "failCgroupV1": .bool(self.configuration.refusesCgroupV1),
            "imagePullCredentialsVerificationPolicy": .string(self.configuration.imageVerification.rawValue),
            "preloadedImagesVerificationAllowlist": .array(self.configuration.unverifiedImages.map { .string($0) }),
            "userNamespaces": ["idsPerPod": .integer(self.configuration.userIDsPerPod)],
        ]
    }

    private var enforcement: [JSONValue] {
        let words = self.configuration.nodeEnforcement.map(\.rawValue).sorted()
        return (words.isEmpty ? ["none"] : words).map { .string($0) }
    }

    private var authentication: JSONValue {
        let access = self.configuration.access
        return [
            "x509": [:],
            "webhook": ["enabled": .bool(access.reviewsTokens), "cacheTTL": Self.text(access.tokenLifetime)],
            "anonymous": ["enabled": .bool(access.allowsAnonymous)],
        ]
    }

    private var authorization: JSONValue {
        let access = self.configuration.access
        return [
            "mode": .string(access.authorization.rawValue),
            "webhook": [
                "cacheAuthorizedTTL": Self.text(access.allowedLifetime),
                "cacheUnauthorizedTTL": Self.text(access.deniedLifetime),
            ],
        ]
    }

    private var evictionHard: JSONValue {
        var fields: JSONObject = [:]
        for threshold in self.configuration.evictionThresholds where threshold.isHard {
            let value: String
            switch threshold.value {
            case .amount(let quantity): value = quantity.description
            case .share(let share), .limitedShare(let share):
                let percent = share * 100
                value = percent == percent.rounded() ? "\(Int(percent))%" : "\(percent)%"
            }
            fields[threshold.signal.rawValue] = .string(value)
        }
        return .object(fields)
    }

    private static func text(_ duration: Duration) -> JSONValue {
        .string(DurationText.encode(nanoseconds: duration.nanoseconds))
    }
}
