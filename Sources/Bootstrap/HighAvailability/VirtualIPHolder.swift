internal import Core
internal import Linux

/// Holds `--control-plane-vip` on this machine for as long as its store is the Raft leader. That is one machine at a
/// time, and one that reaches a quorum.
struct VirtualIPHolder: Sendable {
    private static let interval = Duration.milliseconds(250)
    /// The time after which the kernel takes the address from a process that was killed or stopped.
    private static let lifetimeSeconds: UInt32 = 2

    let address: IPAddress
    let nodeAddress: String
    let clock: any WallClock

    /// Runs until cancelled, and then gives the address up.
    func run(while isLeader: () -> Bool) async throws {
        guard let link = try HostLinks().link(withAddress: self.nodeAddress) else {
            throw BootstrapError(.notReady, "no link has the node's address \(self.nodeAddress)")
        }
        let floating = FloatingAddress(self.address, on: link)
        defer { try? floating.release() }
        var passes = 0
        while true {
            if isLeader() {
                try floating.hold(seconds: Self.lifetimeSeconds)
                // Often while the former holder may still answer ARP, and then every ten seconds.
                if passes < 16 || passes.isMultiple(of: 40) { try? floating.announce() }
                passes += 1
            } else if passes > 0 {
                try floating.release()
                passes = 0
            }
            try await self.clock.tick(every: Self.interval)
        }
    }
}
