internal import Linux

/// The ports at which a cluster listens, each with the flag that chooses it.
struct PortPlan {
    /// A port, with its listen address and the flag that sets it.
    struct Port {
        var flag: String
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
        let exists = DirectoryMarker.read(in: options.dataDirectory)?.flags["--node-ip"] == options.flags["--node-ip"]
        self.addressRemedy = exists ? options.lostAddressRemedy : "choose one that `ip address` shows, or leave it out"
        var ports: [Port] = []
        if !options.inheritsListener {
            ports.append(Port(flag: "--secure-port", host: options.anyAddress, port: options.securePort))
        }
        if options.runsStore {
            let host = options.role == .single ? "127.0.0.1" : options.anyAddress
            ports.append(Port(flag: "--store-port", host: host, port: options.storePort))
        }
        if options.role == .controlPlane, options.externalStore == nil {
            ports.append(Port(flag: "--store-peer-port", host: options.anyAddress, port: options.storePeerPort))
        }
        let dns = options.addOns.dns.port
        ports += [
            Port(flag: "--kubelet-port", host: options.anyAddress, port: options.kubeletPort),
            Port(flag: "--dns-port", host: options.nodeAddress, port: dns, transports: [.tcp, .udp]),
        ]
        // The proxy can do without its endpoints, so their ports are required only where the user has chosen them.
        for (flag, host, port) in [
            ("--proxy-healthz-port", options.anyAddress, options.proxyPorts.health),
            ("--proxy-metrics-port", options.metrics.address ?? "127.0.0.1", options.proxyPorts.metrics),
        ] where options.givenFlags[flag] != nil {
            if let port { ports.append(Port(flag: flag, host: host, port: Int(port))) }
        }
        self.ports = ports
    }

    /// The problem with each unusable port, and its remedy.
    /// - Parameter problem: returns the reason why a port cannot be used, or nil if it can.
    func problems(_ problem: (PortCheck.Transport, _ host: String, _ port: Int) -> PortCheck.Problem?) -> [String] {
        var problems: [String] = []
        var flags: [Int: String] = [:]
        for port in self.ports {
            if let other = flags.updateValue(port.flag, forKey: port.port) {
                problems.append("\(other) and \(port.flag) are both \(port.port): choose another for one of them")
                continue
            }
            let found = port.transports.compactMap { problem($0, port.host, port.port) }.first
            switch found {
            case nil, .foreignAddress(self.gateway)?: break
            case .taken?: problems.append("\(found?.description ?? ""): end it, or choose another with \(port.flag)")
            case .foreignAddress(let host)?:
                problems.append("--node-ip: \(host) is not an address of this machine: \(self.addressRemedy)")
            case let other?: problems.append("\(port.flag): \(other): choose another port")
            }
        }
        return problems
    }
}
