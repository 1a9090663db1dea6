package import Linux
package import Settings

/// A port that a setting chooses.
package struct PortClaim: Sendable {
    /// The clients that a machine's firewall must let through.
    package enum Clients: Sendable {
        case none, pods, podsAndNodes
    }

    package let setting: any AnySetting
    package let port: Int
    /// The address at which the port must be free for a start; nil if this node can start without it.
    package let host: String?
    package var transports: [PortCheck.Transport] = [.tcp]
    package var clients = Clients.none
    /// True if the cluster cannot work without it. No tenant gets it then, even while nothing listens there.
    package var isVital = true
}

extension PortClaim {
    init(
        _ setting: Setting<Int>,
        at host: String?,
        transports: [PortCheck.Transport] = [.tcp],
        clients: Clients = .none
    ) {
        self.init(setting: setting, port: setting.wrappedValue, host: host, transports: transports, clients: clients)
    }
}
