internal import KubernetesClient
package import Linux
package import NodeConfiguration
internal import Proxy

/// A read-only snapshot of the machine's firewalls, and of the cluster's rules in them.
package struct HostFirewall: Sendable {
    private let snapshot: FirewallSnapshot
    private let options: ClusterOptions

    init(_ snapshot: FirewallSnapshot, options: ClusterOptions) {
        self.snapshot = snapshot
        self.options = options
    }

    /// Reads the firewalls from the kernel, without starting a process. It needs root, but no running cluster.
    package static func examine(_ options: ClusterOptions) throws -> HostFirewall {
        HostFirewall(try FirewallSnapshot.read(families: options.families), options: options)
    }

    /// The active firewalls, such as `Docker`, `ufw`, `firewalld` or `nftables inet filter`.
    package var names: [String] { self.snapshot.names }

    /// False if the setting `networking.manageFirewall` leaves the firewalls to the administrator.
    package var isManaged: Bool { self.options.firewall.enabled }

    /// A sentence for each firewall that lacks the cluster's rule; none if all rules are in place. A node that runs and
    /// manages its firewalls adds a missing rule within seconds, unless the sentence says why it cannot.
    package var gaps: [String] { self.snapshot.gaps(cluster: self.options.tableName) }

    /// Returns the command line that opens a port of this machine; nil if no firewall filters incoming packets.
    package func command(opening port: Int, _ transport: PortCheck.Transport = .tcp) -> String? {
        self.snapshot.commands(opening: port, transport.rawValue).joined(separator: " && ").nonEmpty
    }

    /// The commands for the ports that other machines need and Martlet does not open; nil if there are none. It is not
    /// known whether the administrator has opened them already.
    package var advice: String? {
        guard !self.options.isWorker, let api = self.command(opening: self.options.apiServer.port) else { return nil }
        let text =
            "This machine has a firewall (\(self.names.joined(separator: ", "))). Unless you have done so, let other "
            + "machines reach the API server with `\(api)`."
        guard self.options.role == .controlPlane, self.options.externalStore == nil else { return text }
        let store = [self.options.store.port, self.options.store.peerPort].compactMap { self.command(opening: $0) }
        return text + " Several control planes also need `\(store.joined(separator: " && "))` on each of them."
    }

    /// Returns the advice for a port of another machine, whose firewall is unknown.
    static func remoteAdvice(port: Int) -> String {
        "If it has a firewall, run there `ufw allow \(port)/tcp`, or `firewall-cmd --add-port=\(port)/tcp && "
            + "firewall-cmd --permanent --add-port=\(port)/tcp`, or the command that `martlet init` has printed"
    }
}
