package import Settings

/// The settings of the service proxy.
package struct ProxySection: SettingsSection {
    @Setting(
        "CIDRs of the addresses at which node ports are open, or primary for the node IPs; by default all.",
        flag: "nodeport-addresses",
        scope: .cluster,
        rule: SettingRule {
            $0 == ["primary"] || (try? [CIDR](json: $0.json)) != nil
                ? nil : "is not a CIDR: list ranges like 192.0.2.0/24, or only primary"
        }
    )
    var nodePortAddresses: [String] = []
    @Setting(
        "Ping other nodes, and avoid the endpoints of those that stop answering.",
        flag: "probe-nodes",
        scope: .cluster
    )
    package var probeNodes = true
    @Setting("Port of the service proxy's /healthz, or 0; by default 10256 if the kubelet has its usual port.")
    var healthzPort: UInt16?
    @Setting("Port of the service proxy's /metrics, or 0; by default 10249 if the kubelet has its usual port.")
    var metricsPort: UInt16?

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        for setting in [self.$healthzPort, self.$metricsPort] {
            guard let port = setting.wrappedValue, port != 0 else { continue }
            if options.skips(.proxy) { problems.add(setting, "is of no use without the service proxy") }
            if options.proxyPorts.health == options.proxyPorts.metrics {
                problems.add(setting, "is the port of the proxy's other endpoint")
            }
        }
    }
}

extension ProxySection: NodeBoundSection {
    /// The proxy can do without its endpoints, so their ports are required only where the user has chosen them.
    package func ports(_ options: ClusterOptions) -> [PortClaim] {
        [
            (self.$healthzPort, options.anyAddress, options.proxyPorts.health),
            (self.$metricsPort, options.metricsAddress ?? "127.0.0.1", options.proxyPorts.metrics),
        ].compactMap { setting, host, port in
            port.map { PortClaim(setting: setting, port: Int($0), host: setting.isSet ? host : nil, isVital: false) }
        }
    }
}
