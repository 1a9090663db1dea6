internal import Core
internal import Linux
package import Logging
internal import NodeState
internal import Reporting
internal import Settings
package import Supervision

/// Keeps a node's addresses in step with its machine's, and logs the changes of the network that it cannot follow.
///
/// No component follows an address by itself. The supervisor restarts the processes, which then do all that they do at
/// any start: they renew certificates, listen, and correct the objects that name the node. Containers keep running.
///
/// State: confined to the only thread of the supervisor's process.
package final class NetworkFollower {
    private static let interval = Duration.seconds(2)
    /// The interval of the search for colliding ranges, which reads all routes.
    private static let rangeInterval = Duration.seconds(30)

    /// The node's options, with the addresses that new processes get.
    package private(set) var options: ClusterOptions
    /// The time at which `look` has something to do.
    package private(set) var nextLook: Instant
    private var nextRangeLook: Instant
    private var settling = AddressSettling()
    private var collisions: [String] = []
    private var isAddressLost = false
    private let logger: Logger

    package init(_ options: ClusterOptions, now: Instant, logger: Logger) {
        self.options = options
        self.nextLook = now + Self.interval
        self.nextRangeLook = now
        self.logger = logger.of("network")
    }

    /// Looks at the machine's network if that is due, and returns the processes that must restart.
    package func look(now: Instant) -> [ProcessRole] {
        guard now >= self.nextLook else { return [] }
        let current = self.options.nodeAddresses
        let present = self.options.presentAddresses
        let gateway = IPAddress(self.options.podGateway)
        let moves = self.settling.observe(present, current: current, fallback: gateway, now: now)
        self.nextLook = min(now + Self.interval, self.settling.due ?? now + Self.interval)
        if moves { self.move(to: present) }
        if moves || now >= self.nextRangeLook {
            self.nextRangeLook = now + Self.rangeInterval
            self.reportCollisions()
        }
        self.reportLostAddress()
        guard moves else { return [] }
        // Only a control plane's second address changes. All control planes may get a new one at the same moment, and
        // restarting their stores would cost the quorum.
        return self.options.role == .controlPlane ? [.node] : self.options.processes
    }

    private func move(to addresses: [IPAddress]) {
        guard let primary = addresses.first else { return }
        self.logger.notice(
            "the node's address has changed, restarting its processes",
            metadata: ["from": "\(self.options.nodeAddresses.flagText)", "to": "\(addresses.flagText)"]
        )
        self.options.nodeAddress = primary.description
        self.options.secondNodeAddress = addresses.dropFirst().first
        // Other commands, such as `certs renew`, take the address from the markers.
        for directory in [self.options.dataDirectory, self.options.stateDirectory] {
            guard var marker = DirectoryMarker.read(in: directory) else { continue }
            marker.record.settings[\.node.$ips] = self.options.document[\.node.$ips]
            do {
                try marker.write(in: directory)
            } catch {
                self.logger.error("failed to save the node's address", metadata: [LogKey.error: "\(error)"])
            }
        }
    }

    private func reportCollisions() {
        guard !self.options.hasExternalNetwork,
            let networks = try? HostNetworks.readWithoutServices(besides: self.options, hasStarted: true)
        else { return }
        let found = RangeKind.allCases.flatMap { networks.collisions($0, of: self.options) }
        for collision in found where !self.collisions.contains(collision) {
            self.logger.warning(
                "\(collision): some of these addresses cannot be reached while the machine is in this network"
            )
        }
        if found.isEmpty, !self.collisions.isEmpty {
            self.logger.notice("the cluster's ranges no longer overlap the machine's networks")
        }
        self.collisions = found
    }

    private func reportLostAddress() {
        guard self.options.isNodeAddressFixed, let address = IPAddress(self.options.nodeAddress) else { return }
        let isLost = address.localSource != address && !NodeAddress.isOnMachine(self.options.nodeAddress)
        defer { self.isAddressLost = isLost }
        if isLost, !self.isAddressLost {
            self.logger.error("the machine has lost the node's address \(address): \(self.options.lostAddressRemedy)")
        } else if self.isAddressLost, !isLost {
            self.logger.notice("the machine has the node's address \(address) again")
        }
    }
}

extension ClusterOptions {
    /// The steps that bring a node back whose machine no longer has its fixed address.
    package var lostAddressRemedy: String {
        let start = "give the machine that address again, or run \(command: .stop()) and "
        guard self.role == .controlPlane else {
            return start
                + "\(command: .unsetConfig(key: "node.ips")), and start the node again: it then follows its address"
        }
        let others = ClusterLayout(self).otherMembers.readOrEmpty().count
        guard others > 0 else {
            return start + "\(command: .up(.newAddress)). Workers that knew only the old address must then be "
                + "stopped, and run the line of \(command: .createToken())"
        }
        let join = start + "the line that \(command: .uploadCertificates) prints on another control plane"
        return others > 1 ? join : join + ". That one has no quorum alone, so run \(command: .recover) there first"
    }
}
