package import Core
internal import Linux
package import Logging
internal import Logs
internal import Reporting
internal import Supervision

/// Holds `--control-plane-vip` on this machine for as long as its store is the Raft leader. That is one machine at a
/// time, and one that reaches a quorum.
package struct VirtualIPHolder {
    private static let interval = Duration.milliseconds(250)
    /// The time after which the kernel takes the address from a process that was killed or stopped.
    private static let lifetimeSeconds: UInt32 = 2

    let address: IPAddress
    let nodeAddress: String
    private var held: FloatingAddress?
    private var passes = 0

    package init(address: IPAddress, nodeAddress: String) {
        self.address = address
        self.nodeAddress = nodeAddress
    }

    /// The reason why an address cannot move between this machine and its neighbours; nil if it can.
    package static func problem(of address: IPAddress) async -> String? {
        let route = try? await Program("ip")?.output(["-oneline", "route", "get", "\(address)"])
        // For a broadcast or local address, the output of `ip route get` begins with the route's type instead.
        let onLink = address.isIPv4 ? "\(address) dev " : "\(address) from :: dev "
        guard route?.hasPrefix(onLink) != true else { return nil }
        return "--control-plane-vip \(address) is not a free address on this machine's link: choose an unused one "
            + "in a network that `ip address` shows"
    }

    /// Runs until cancelled, and then gives the address up. The work itself is done by this process's helper.
    /// - Parameters:
    ///   - electionTimeout: the time for which the others wait for a silent leader. The address stays for as long.
    ///   - isLeader: may take long, since it asks a quorum.
    package static func run(
        electionTimeout: Duration,
        clock: any WallClock,
        logger: Logger,
        while isLeader: () async -> Bool
    ) async {
        var renewalEnd = clock.steady()
        repeat {
            let isLeading = await Self.renewing(until: renewalEnd, clock: clock, while: isLeader)
            renewalEnd = clock.steady() + (isLeading ? electionTimeout - .seconds(Self.lifetimeSeconds) : .zero)
            do {
                try (isLeading ? PrivilegedTask.holdVirtualIP : .releaseVirtualIP).run()
                logger.succeeded(to: "hold the virtual IP")
            } catch {
                logger.failed(
                    to: "hold the virtual IP",
                    cause: error,
                    level: .error,
                    logAfter: .zero,
                    holdsUpLoop: true
                )
            }
        } while (try? await clock.tick(every: Self.interval)) != nil
        _ = try? PrivilegedTask.releaseVirtualIP.run()
    }

    /// Keeps the address while an answer takes longer than its lifetime, as it does on slow disks.
    private static func renewing(until end: Instant, clock: any WallClock, while ask: () async -> Bool) async -> Bool {
        guard clock.steady() < end else { return await ask() }
        return await withDiscardingTaskGroup { group in
            group.addTask {
                while (try? await clock.sleep(for: Self.interval)) != nil, clock.steady() < end {
                    // The next pass reports a failure.
                    _ = try? PrivilegedTask.holdVirtualIP.run()
                }
            }
            defer { group.cancelAll() }
            return await ask()
        }
    }

    /// Takes the address, or keeps it for another lifetime.
    package mutating func hold() throws {
        let floating = try self.held ?? self.floating()
        // After a failure the link is looked up anew.
        self.held = nil
        try floating.hold(seconds: Self.lifetimeSeconds)
        // It is announced often while the former holder may still answer ARP, and later every ten seconds.
        if self.passes < 16 || self.passes.isMultiple(of: 40) { try? floating.announce() }
        self.passes = self.passes + 1
        self.held = floating
    }

    /// Gives the address up, if it is held.
    package mutating func release() {
        try? self.held?.release()
        self.held = nil
        self.passes = 0
    }

    private func floating() throws -> FloatingAddress {
        guard let link = try HostLinks().link(withAddress: self.nodeAddress) else {
            throw BootstrapError(.notReady, "no link has the node's address \(self.nodeAddress)")
        }
        return FloatingAddress(self.address, on: link)
    }
}
