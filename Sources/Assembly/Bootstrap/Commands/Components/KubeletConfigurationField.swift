internal import Core
internal import Documents
internal import KubernetesAPI

/// A field of a `KubeletConfiguration`, and the flag that says the same.
struct KubeletConfigurationField {
    var flag: String
    var form: Form

    /// The conversion from a field's value to a flag's.
    enum Form: Equatable {
        case text
        /// Relative to the file.
        case path
        /// `true` or `false`.
        case flag
        /// The same of a feature, whose name ends the path.
        case feature
        case number
        /// A number whose zero stands for the default.
        case count
        /// Zero stands for the default.
        case duration
        case list
        /// An object, as `key=value,key=value` with that character.
        case pairs(String)
        case taints
        case shutdownPeriods
    }

    /// By their paths.
    static let all: [String: KubeletConfigurationField] = {
        let table: [(String, String, Form)] = [
            ("address", "address", .text),
            ("port", "port", .count),
            ("tlsCertFile", "tls-cert-file", .path),
            ("tlsPrivateKeyFile", "tls-private-key-file", .path),
            ("rotateCertificates", "rotate-certificates", .flag),
            ("serverTLSBootstrap", "rotate-server-certificates", .flag),
            ("authentication.x509.clientCAFile", "client-ca-file", .path),
            ("authentication.anonymous.enabled", "anonymous-auth", .flag),
            ("authentication.webhook.enabled", "authentication-token-webhook", .flag),
            ("authentication.webhook.cacheTTL", "authentication-token-webhook-cache-ttl", .duration),
            ("authorization.mode", "authorization-mode", .text),
            ("authorization.webhook.cacheAuthorizedTTL", "authorization-webhook-cache-authorized-ttl", .duration),
            ("authorization.webhook.cacheUnauthorizedTTL", "authorization-webhook-cache-unauthorized-ttl", .duration),
            ("healthzPort", "healthz-port", .number),
            ("healthzBindAddress", "healthz-bind-address", .text),
            ("registerNode", "register-node", .flag),
            ("registerWithTaints", "register-with-taints", .taints),
            ("providerID", "provider-id", .text),
            ("containerRuntimeEndpoint", "container-runtime-endpoint", .text),
            ("staticPodPath", "pod-manifest-path", .path),
            ("podLogsDir", "pod-logs-dir", .path),
            ("containerLogMaxSize", "container-log-max-size", .text),
            ("containerLogMaxFiles", "container-log-max-files", .number),
            ("clusterDNS", "cluster-dns", .list),
            ("clusterDomain", "cluster-domain", .text),
            ("resolvConf", "resolv-conf", .path),
            ("maxPods", "max-pods", .count),
            ("seccompDefault", "seccomp-default", .flag),
            ("podPidsLimit", "pod-max-pids", .number),
            ("cgroupDriver", "cgroup-driver", .text),
            ("cgroupRoot", "cgroup-root", .text),
            ("cgroupsPerQOS", "cgroups-per-qos", .flag),
            ("cpuCFSQuota", "cpu-cfs-quota", .flag),
            ("enforceNodeAllocatable", "enforce-node-allocatable", .list),
            ("kubeReserved", "kube-reserved", .pairs("=")),
            ("systemReserved", "system-reserved", .pairs("=")),
            ("kubeReservedCgroup", "kube-reserved-cgroup", .text),
            ("systemReservedCgroup", "system-reserved-cgroup", .text),
            ("reservedSystemCPUs", "reserved-cpus", .text),
            ("cpuManagerPolicy", "cpu-manager-policy", .text),
            ("cpuManagerReconcilePeriod", "cpu-manager-reconcile-period", .duration),
            ("topologyManagerPolicy", "topology-manager-policy", .text),
            ("topologyManagerScope", "topology-manager-scope", .text),
            ("evictionHard", "eviction-hard", .pairs("<")),
            ("evictionSoft", "eviction-soft", .pairs("<")),
            ("evictionSoftGracePeriod", "eviction-soft-grace-period", .pairs("=")),
            ("evictionMinimumReclaim", "eviction-minimum-reclaim", .pairs("=")),
            ("evictionPressureTransitionPeriod", "eviction-pressure-transition-period", .duration),
            ("evictionMaxPodGracePeriod", "eviction-max-pod-grace-period", .number),
            ("imageGCHighThresholdPercent", "image-gc-high-threshold", .number),
            ("imageGCLowThresholdPercent", "image-gc-low-threshold", .number),
            ("imageMinimumGCAge", "minimum-image-ttl-duration", .duration),
            ("shutdownGracePeriod", "shutdown-grace-period", .duration),
            ("shutdownGracePeriodCriticalPods", "shutdown-grace-period-critical-pods", .duration),
            ("shutdownGracePeriodByPodPriority", "shutdown-grace-period-by-pod-priority", .shutdownPeriods),
        ]
        let features = FeatureGates.names.map { ("featureGates.\($0)", "feature-gates", Form.feature) }
        return Dictionary(
            uniqueKeysWithValues: (table + features).map { ($0, KubeletConfigurationField(flag: $1, form: $2)) }
        )
    }()
}

extension KubeletConfigurationField.Form {
    /// The flag's value; nil where the field leaves it to the default.
    func text(of value: JSONValue, at path: String) throws(BootstrapError) -> String? {
        func wrong() -> BootstrapError { BootstrapError(.badOption, "\(path) must not be a \(value.kindName)") }
        if value == .null { return nil }
        switch self {
        case .text, .path, .duration:
            guard let text = value.string else { throw wrong() }
            return text.isEmpty || self == .duration && DurationText.decode(text) == 0 ? nil : text
        case .flag:
            guard let isOn = value.bool else { throw wrong() }
            return "\(isOn)"
        case .feature:
            guard let isOn = value.bool else { throw wrong() }
            return "\(path.split(separator: ".").last ?? "")=\(isOn)"
        case .number, .count:
            guard let number = value.integer else { throw wrong() }
            return self == .count && number == 0 ? nil : "\(number)"
        case .list:
            guard let values = value.array else { throw wrong() }
            return values.isEmpty ? nil : values.compactMap(\.string).joined(separator: ",")
        case .pairs(let separator):
            guard let object = value.object else { throw wrong() }
            return object.members.map { "\($0.key)\(separator)\(Self.plain($0.value))" }.joined(separator: ",")
        case .taints:
            guard let taints = value.array else { throw wrong() }
            return taints.map { taint in
                let text = taint["value"]?.string ?? ""
                let key = (taint["key"]?.string ?? "") + (text.isEmpty ? "" : "=" + text)
                return "\(key):\(taint["effect"]?.string ?? "")"
            }.joined(separator: ",")
        case .shutdownPeriods:
            guard let periods = value.array else { throw wrong() }
            return periods.map { period in
                let seconds = period["shutdownGracePeriodSeconds"]?.integer ?? 0
                return "\(period["priority"]?.integer ?? 0)=\(seconds)s"
            }.joined(separator: ",")
        }
    }

    private static func plain(_ value: JSONValue) -> String {
        value.string ?? value.integer.map { "\($0)" } ?? ""
    }
}
