package import Linux
package import NodeConfiguration
internal import Settings

/// The ports at which a cluster listens, each with the setting that chooses it.
package struct PortPlan {
    private let ports: [PortClaim]
    /// The pods' gateway. A machine without another address gets it only later, from `PodBridge`.
    private let gateway: String
    private let addressRemedy: String

    package init(_ options: ClusterOptions) {
        self.gateway = options.podGateway
        let exists =
            DirectoryMarker.read(in: options.dataDirectory)?.settings[\.node.$ips] == options.document[\.node.$ips]
        self.addressRemedy = exists ? options.lostAddressRemedy : "choose one that `ip address` shows, or leave it out"
        self.ports = options.ports
    }

    /// The problem with each unusable port, and its remedy.
    /// - Parameter problem: returns the reason why a port cannot be used, or nil if it can.
    package func problems(_ problem: (PortCheck.Transport, _ host: String, _ port: Int) -> PortCheck.Problem?)
        -> [String]
    {
        var problems: [String] = []
        var settings: [Int: any AnySetting] = [:]
        for port in self.ports {
            guard let host = port.host else { continue }
            if let other = settings.updateValue(port.setting, forKey: port.port) {
                problems.append(port.setting.problem("is also \(other): choose another for one of them"))
                continue
            }
            let found = port.transports.compactMap { problem($0, host, port.port) }.first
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
