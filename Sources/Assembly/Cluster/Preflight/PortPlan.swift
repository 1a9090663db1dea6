internal import Linux
internal import Settings

/// The ports at which a cluster listens, each with the setting that chooses it.
struct PortPlan {
    /// A port, with its listen address and the setting that chooses it.
    struct Port {
        var setting: any AnySetting
        var host: String
        var port: Int
        var transports: [PortCheck.Transport] = [.tcp]
    }

    let ports: [Port]
    /// The pods' gateway. A machine without another address gets it only later, from `PodBridge`.
    private let gateway: String
    private let addressRemedy: String

    init(_ options: ClusterOptions) {
        self.gateway = options.podGateway
        let exists =
            DirectoryMarker.read(in: options.dataDirectory)?.settings[\.node.$ips] == options.document[\.node.$ips]
        self.addressRemedy = exists ? options.lostAddressRemedy : "choose one that `ip address` shows, or leave it out"
        var ports: [Port] = []
        if !options.inheritsListener {
            ports.append(Port(setting: options.apiServer.$port, host: options.anyAddress, port: options.apiServer.port))
        }
        if options.runsStore {
            let host = options.role == .single ? "127.0.0.1" : options.anyAddress
            ports.append(Port(setting: options.store.$port, host: host, port: options.store.port))
        }
        if options.role == .controlPlane, options.externalStore == nil {
            ports.append(Port(setting: options.store.$peerPort, host: options.anyAddress, port: options.store.peerPort))
        }
        let dns = options.dns.port
        ports += [
            Port(setting: options.kubelet.$port, host: options.anyAddress, port: options.kubelet.port),
            Port(setting: options.dns.$port, host: options.nodeAddress, port: dns, transports: [.tcp, .udp]),
        ]
        // The proxy can do without its endpoints, so their ports are required only where the user has chosen them.
        for (setting, host, port) in [
            (options.proxy.$healthzPort, options.anyAddress, options.proxyPorts.health),
            (options.proxy.$metricsPort, options.metricsAddress ?? "127.0.0.1", options.proxyPorts.metrics),
        ] where setting.isSet {
            if let port { ports.append(Port(setting: setting, host: host, port: Int(port))) }
        }
        self.ports = ports
    }

    /// The problem with each unusable port, and its remedy.
    /// - Parameter problem: returns the reason why a port cannot be used, or nil if it can.
    func problems(_ problem: (PortCheck.Transport, _ host: String, _ port: Int) -> PortCheck.Problem?) -> [String] {
        var problems: [String] = []
        var settings: [Int: any AnySetting] = [:]
        for port in self.ports {
            if let other = settings.updateValue(port.setting, forKey: port.port) {
                problems.append(port.setting.problem("is also \(other): choose another for one of them"))
                continue
            }
            let found = port.transports.compactMap { problem($0, port.host, port.port) }.first
            switch found {
            case nil, .foreignAddress(self.gateway)?: break
            case .taken?:
                problems.append(
                    "\(found?.description ?? ""): end it, or choose another with \(port.setting.flag)"
                        + port.setting.note
                )
            case .foreignAddress(let host)?:
                problems.append("--node-ip: \(host) is not an address of this machine: \(self.addressRemedy)")
            case let other?: problems.append(port.setting.problem("cannot be used: \("\(other)"): choose another port"))
            }
        }
        return problems
    }
}
