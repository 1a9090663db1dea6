extension Setting {
    typealias Row = (path: String, flag: String, form: Form)

    /// All settings, in the order in which they are documented.
    static let all: [Setting] =
        Self.machine + Self.network + AddOns.settings + Self.store + Self.server + Self.controllers + Self.kubelet

    /// The flags of components that are the same as a flag of `martlet up`.
    static let equivalents: [String: String] = {
        let server = [
            "secure-port", "feature-gates", "etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile",
            "enable-admission-plugins", "disable-admission-plugins", "admission-control-config-file",
            "audit-policy-file", "audit-log-path", "audit-log-maxsize", "audit-log-maxbackup", "audit-log-maxage",
            "quota-backend-bytes",
        ]
        let kubelet = [
            "feature-gates", "cluster-domain", "seccomp-default", "pod-max-pids", "node-ip", "node-labels",
            "cloud-provider", "container-runtime-endpoint",
        ]
        let manager = ["feature-gates", "terminated-pod-gc-threshold", "cloud-provider"]
        let renamed: [(Component, String, String)] = [
            (.apiServer, "advertise-address", "node-ip"), (.apiServer, "service-cluster-ip-range", "service-cidr"),
            (.controllerManager, "service-cluster-ip-range", "service-cidr"),
            (.controllerManager, "cluster-cidr", "pod-cidr"), (.kubelet, "port", "kubelet-port"),
            (.kubelet, "hostname-override", "node-name"), (.kubelet, "register-with-taints", "node-taints"),
        ]
        let same: [(Component, [String])] = [(.apiServer, server), (.kubelet, kubelet), (.controllerManager, manager)]
        let all =
            renamed + same.flatMap { component, names in (names + ["logging-format"]).map { (component, $0, $0) } }
        return Dictionary(uniqueKeysWithValues: all.map { ($0.flag($1), "--\($2)") })
    }()

    /// The flags of components that have one value in every cluster.
    static let constants = [
        Component.apiServer.flag("enable-bootstrap-token-auth"): "true",
        Component.apiServer.flag("allow-privileged"): "true",
        Component.apiServer.flag("audit-log-format"): "json",
        Component.apiServer.flag("profiling"): "false",
        Component.apiServer.flag("encryption-provider-config-automatic-reload"): "true",
        Component.controllerManager.flag("profiling"): "false",
        Component.controllerManager.flag("allocate-node-cidrs"): "true",
        Component.controllerManager.flag("use-service-account-credentials"): "true",
        Component.kubelet.flag("register-node"): "true",
        Component.kubelet.flag("rotate-certificates"): "true",
        Component.kubelet.flag("rotate-server-certificates"): "true",
    ]

    /// The flags of components for keys and directories that the cluster makes, renews and removes itself.
    static let managed = Set(
        [
            "tls-cert-file", "tls-private-key-file", "client-ca-file", "bind-address", "kubelet-client-certificate",
            "kubelet-client-key", "kubelet-certificate-authority", "proxy-client-cert-file", "proxy-client-key-file",
            "requestheader-client-ca-file", "service-account-key-file", "service-account-signing-key-file",
        ].map(Component.apiServer.flag)
            + [
                "root-ca-file", "cluster-signing-cert-file", "cluster-signing-key-file", "kubeconfig", "tls-cert-file",
                "tls-private-key-file", "client-ca-file", "bind-address", "secure-port",
            ].map(Component.controllerManager.flag)
            + [
                "tls-cert-file", "tls-private-key-file", "client-ca-file", "cert-dir", "kubeconfig",
                "bootstrap-kubeconfig", "root-dir", "cgroup-root",
            ].map(Component.kubelet.flag)
    )

    static func section(_ scope: Scope, of component: Component? = nil, _ rows: [Row]) -> [Setting] {
        rows.map {
            Setting(path: $0.path, flag: component?.flag($0.flag) ?? "--\($0.flag)", form: $0.form, scope: scope)
        }
    }

    private static let machine =
        Self.section(
            .node,
            [
                ("role", "role", .choice(NodeRole.allCases.map(\.rawValue))),
                ("dataDirectory", "data-dir", .text),
                ("stateDirectory", "state-dir", .text),
                ("kubeconfig", "kubeconfig", .path),
                ("certificateValiditySeconds", "certificate-validity-seconds", .number),
                ("dropRoot", "drop-root", .flag),
                ("ignorePreflightErrors", "ignore-preflight-errors", .list),
                ("logging.format", "logging-format", .choice(["text", "json"])),
                ("node.name", "node-name", .text),
                ("node.ips", "node-ip", .list),
                ("node.labels", "node-labels", .pairs("=")),
                ("node.taints", "node-taints", .taints),
                ("node.cloudProvider", "cloud-provider", .choice(["external"])),
                ("runtime.endpoint", "container-runtime-endpoint", .text),
                ("runtime.registryConfigPath", "registry-config-path", .path),
                ("runtime.ociRuntime", "oci-runtime", .text),
                ("runtime.shim", "runtime-shim", .path),
                ("localNodes.count", "nodes", .number),
                ("localNodes.controlPlanes", "control-planes", .number),
                ("localNodes.cidrs", "nodes-cidr", .list),
                ("localNodes.publish", "publish", .set),
                ("localNodes.publishAddress", "publish-address", .text),
            ]
        )
        + Self.section(.cluster, [("featureGates", "feature-gates", .features), ("skipPhases", "skip-phases", .list)])
        + Self.section(
            .cluster,
            [("runtime.imageSharing", "image-sharing", .choice(["auto", "trusting", "strict", "none"]))]
        )

    private static let network =
        Self.section(
            .cluster,
            [
                ("networking.podCIDRs", "pod-cidr", .list),
                ("networking.serviceCIDRs", "service-cidr", .list),
                ("networking.dnsDomain", "cluster-domain", .text),
                ("networking.backend", "network-backend", .choice(["auto", "routes", "vxlan", "wireguard", "none"])),
                ("networking.adminNetworkPolicy", "admin-network-policy", .flag),
                ("proxy.nodePortAddresses", "nodeport-addresses", .list),
                ("proxy.probeNodes", "probe-nodes", .flag),
            ]
        )
        + Self.section(
            .node,
            [
                ("proxy.healthzPort", "proxy-healthz-port", .number),
                ("proxy.metricsPort", "proxy-metrics-port", .number),
                ("metrics.address", "metrics-address", .text),
            ]
        )
        + Self.section(
            .allControlPlanes,
            [
                ("controlPlane.endpoint", "control-plane-endpoint", .text),
                ("controlPlane.virtualIP", "control-plane-vip", .text),
            ]
        )

    private static let store =
        Self.section(.node, [("store.port", "store-port", .number), ("store.peerPort", "store-peer-port", .number)])
        + Self.section(
            .allControlPlanes,
            [
                ("store.quotaBytes", "quota-backend-bytes", .number),
                ("store.heartbeatIntervalMilliseconds", "heartbeat-interval", .number),
                ("store.electionTimeoutMilliseconds", "election-timeout", .number),
                ("store.etcd.servers", "etcd-servers", .list),
                ("store.etcd.caFile", "etcd-cafile", .path),
                ("store.etcd.certFile", "etcd-certfile", .path),
                ("store.etcd.keyFile", "etcd-keyfile", .path),
            ]
        )
        + Self.section(
            .node,
            [
                ("backups.directory", "backup-dir", .path),
                ("backups.interval", "backup-interval", .text),
                ("backups.retention", "backup-retention", .number),
                ("backups.volumes", "backup-volumes", .flag),
                ("backups.keyFile", "backup-key-file", .path),
                ("backups.command", "backup-command", .text),
            ]
        )

    private static let server =
        // A worker's own load balancer listens at this port, too.
        Self.section(.node, [("apiServer.port", "secure-port", .number)])
        + Self.section(
            .allControlPlanes,
            [
                ("apiServer.extraSANs", "apiserver-cert-extra-sans", .set),
                ("apiServer.admission.enable", "enable-admission-plugins", .set),
                ("apiServer.admission.disable", "disable-admission-plugins", .set),
                ("apiServer.admission.configFile", "admission-control-config-file", .path),
                ("apiServer.audit.policyFile", "audit-policy-file", .path),
                ("apiServer.audit.logPath", "audit-log-path", .path),
                ("apiServer.audit.maxSizeMegabytes", "audit-log-maxsize", .number),
                ("apiServer.audit.maxBackups", "audit-log-maxbackup", .number),
                ("apiServer.audit.maxAgeDays", "audit-log-maxage", .number),
            ]
        ) + Self.section(.allControlPlanes, of: .apiServer, Self.serverRows)

    private static let serverRows: [Row] = [
        ("apiServer.nodePortRange", "service-node-port-range", .text),
        ("apiServer.encryptionConfigFile", "encryption-provider-config", .path),
        ("apiServer.aggregatorRouting", "enable-aggregator-routing", .flag),
        ("apiServer.runtimeConfig", "runtime-config", .list),
        ("apiServer.requestTimeout", "request-timeout", .duration),
        ("apiServer.maxRequestsInflight", "max-requests-inflight", .number),
        ("apiServer.maxMutatingRequestsInflight", "max-mutating-requests-inflight", .number),
        ("apiServer.shutdownDelay", "shutdown-delay-duration", .duration),
        ("apiServer.authentication.anonymous", "anonymous-auth", .flag),
        ("apiServer.authentication.configFile", "authentication-config", .path),
        ("apiServer.authentication.tokenFile", "token-auth-file", .path),
        ("apiServer.authentication.webhookConfigFile", "authentication-token-webhook-config-file", .path),
        ("apiServer.authentication.audiences", "api-audiences", .list),
        ("apiServer.authentication.serviceAccountIssuers", "service-account-issuer", .repeated),
        ("apiServer.authentication.serviceAccountJWKSURI", "service-account-jwks-uri", .text),
        ("apiServer.oidc.issuerURL", "oidc-issuer-url", .text),
        ("apiServer.oidc.clientID", "oidc-client-id", .text),
        ("apiServer.oidc.caFile", "oidc-ca-file", .path),
        ("apiServer.oidc.usernameClaim", "oidc-username-claim", .text),
        ("apiServer.oidc.usernamePrefix", "oidc-username-prefix", .text),
        ("apiServer.oidc.groupsClaim", "oidc-groups-claim", .text),
        ("apiServer.oidc.groupsPrefix", "oidc-groups-prefix", .text),
        ("apiServer.oidc.signingAlgorithms", "oidc-signing-algs", .list),
        ("apiServer.oidc.requiredClaims", "oidc-required-claim", .repeated),
        ("apiServer.authorization.modes", "authorization-mode", .list),
        ("apiServer.authorization.configFile", "authorization-config", .path),
        ("apiServer.authorization.webhookConfigFile", "authorization-webhook-config-file", .path),
        ("history.retention", "history-retention", .duration),
        ("history.maxBytes", "history-max-bytes", .number),
        ("history.usageCharts", "history-usage-charts", .flag),
        ("dashboard.enabled", "dashboard", .flag),
        ("dashboard.oidc.clientID", "dashboard-oidc-client-id", .text),
        ("dashboard.oidc.clientSecretFile", "dashboard-oidc-client-secret-file", .path),
        ("dashboard.oidc.scopes", "dashboard-oidc-scopes", .list),
    ]

    private static let controllers =
        Self.section(.controlPlane, [("scheduler.configFile", "scheduler-config", .path)])
        + Self.section(
            .allControlPlanes,
            [("controllers.terminatedPodGCThreshold", "terminated-pod-gc-threshold", .number)]
        )
        + Self.section(
            .allControlPlanes,
            of: .controllerManager,
            [
                ("controllers.nodeMonitorPeriod", "node-monitor-period", .duration),
                ("controllers.nodeMonitorGracePeriod", "node-monitor-grace-period", .duration),
                ("controllers.nodeStartupGracePeriod", "node-startup-grace-period", .duration),
                ("controllers.nodeEvictionRate", "node-eviction-rate", .decimal),
                ("controllers.secondaryNodeEvictionRate", "secondary-node-eviction-rate", .decimal),
                ("controllers.unhealthyZoneThreshold", "unhealthy-zone-threshold", .decimal),
                ("controllers.largeClusterSizeThreshold", "large-cluster-size-threshold", .number),
                ("controllers.autoscalerSyncPeriod", "horizontal-pod-autoscaler-sync-period", .duration),
            ]
        )

    /// The fields of a `KubeletConfiguration`, except those that other settings cover or that the cluster manages.
    private static let kubelet: [Setting] = KubeletConfigurationField.all.sorted { $0.key < $1.key }.compactMap {
        let flag = Component.kubelet.flag($1.flag)
        let isOwn = ["port", "seccompDefault", "podPidsLimit"].contains($0)
        guard isOwn || Self.equivalents[flag] == nil, Self.constants[flag] == nil, !Self.managed.contains(flag) else {
            return nil
        }
        return Setting(path: "kubelet.\($0)", flag: Self.equivalents[flag] ?? flag, form: $1.form, scope: .node)
    }
}
