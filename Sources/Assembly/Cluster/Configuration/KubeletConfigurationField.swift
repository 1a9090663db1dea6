internal import Core
internal import Documents
internal import KubernetesAPI

/// A field of a `KubeletConfiguration`, with its equivalent flag.
struct KubeletConfigurationField {
    var flag: String
    var form: Setting.Form

    /// All supported fields, by path.
    static let all: [String: KubeletConfigurationField] = {
        let table: [(String, String, Setting.Form)] = [
            ("address", "address", .text),
            ("port", "port", .count),
            ("tlsCertFile", "tls-cert-file", .path),
            ("tlsPrivateKeyFile", "tls-private-key-file", .path),
            ("rotateCertificates", "rotate-certificates", .flag),
            ("serverTLSBootstrap", "rotate-server-certificates", .flag),
            ("authentication.x509.clientCAFile", "client-ca-file", .path),
            ("authentication.anonymous.enabled", "anonymous-auth", .flag),
            ("authentication.webhook.enabled", "authentication-token-webhook", .flag),
            ("authentication.webhook.cacheTTL", "authentication-token-webhook-cache-ttl", .period),
            ("authorization.mode", "authorization-mode", .text),
            ("authorization.webhook.cacheAuthorizedTTL", "authorization-webhook-cache-authorized-ttl", .period),
            ("authorization.webhook.cacheUnauthorizedTTL", "authorization-webhook-cache-unauthorized-ttl", .period),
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
            ("crashLoopBackOff.maxContainerRestartPeriod", "max-container-restart-period", .period),
            ("seccompDefault", "seccomp-default", .flag),
            ("podPidsLimit", "pod-max-pids", .number),
            ("cgroupDriver", "cgroup-driver", .text),
            ("failCgroupV1", "fail-cgroupv1", .flag),
            ("cgroupRoot", "cgroup-root", .text),
            ("cgroupsPerQOS", "cgroups-per-qos", .flag),
            ("cpuCFSQuota", "cpu-cfs-quota", .flag),
            ("singleProcessOOMKill", "single-process-oom-kill", .flag),
            ("enforceNodeAllocatable", "enforce-node-allocatable", .list),
            ("kubeReserved", "kube-reserved", .pairs("=")),
            ("systemReserved", "system-reserved", .pairs("=")),
            ("kubeReservedCgroup", "kube-reserved-cgroup", .text),
            ("systemReservedCgroup", "system-reserved-cgroup", .text),
            ("reservedSystemCPUs", "reserved-cpus", .text),
            ("cpuManagerPolicy", "cpu-manager-policy", .text),
            ("cpuManagerReconcilePeriod", "cpu-manager-reconcile-period", .period),
            ("topologyManagerPolicy", "topology-manager-policy", .text),
            ("topologyManagerScope", "topology-manager-scope", .text),
            ("evictionHard", "eviction-hard", .pairs("<")),
            ("mergeDefaultEvictionSettings", "merge-default-eviction-settings", .flag),
            ("evictionSoft", "eviction-soft", .pairs("<")),
            ("evictionSoftGracePeriod", "eviction-soft-grace-period", .pairs("=")),
            ("evictionMinimumReclaim", "eviction-minimum-reclaim", .pairs("=")),
            ("evictionPressureTransitionPeriod", "eviction-pressure-transition-period", .period),
            ("evictionMaxPodGracePeriod", "eviction-max-pod-grace-period", .number),
            ("imageGCHighThresholdPercent", "image-gc-high-threshold", .number),
            ("imageGCLowThresholdPercent", "image-gc-low-threshold", .number),
            ("imageMinimumGCAge", "minimum-image-ttl-duration", .period),
            ("imageMaximumGCAge", "image-maximum-gc-age", .period),
            ("imagePullCredentialsVerificationPolicy", "image-pull-credentials-verification-policy", .text),
            ("preloadedImagesVerificationAllowlist", "preloaded-images-verification-allowlist", .list),
            ("userNamespaces.idsPerPod", "user-namespaces-ids-per-pod", .number),
            ("shutdownGracePeriod", "shutdown-grace-period", .period),
            ("shutdownGracePeriodCriticalPods", "shutdown-grace-period-critical-pods", .period),
            ("shutdownGracePeriodByPodPriority", "shutdown-grace-period-by-pod-priority", .shutdownPeriods),
        ]
        let features = FeatureGates.names.map { ("featureGates.\($0)", "feature-gates", Setting.Form.feature) }
        return Dictionary(
            uniqueKeysWithValues: (table + features).map { ($0, KubeletConfigurationField(flag: $1, form: $2)) }
        )
    }()
}
