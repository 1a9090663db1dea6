internal import Core

/// Decides when a node takes over the addresses that its machine has now. It does no I/O.
///
/// New addresses must stay for a moment. A mere loss must last longer, since a machine that wakes up or changes its
/// Wi-Fi is often without an address for some seconds. On a link that flaps, both must last half a minute.
struct AddressSettling {
    private static let gainTime = Duration.seconds(1)
    private static let lossTime = Duration.seconds(5)
    private static let flappingTime = Duration.seconds(30)
    /// A link flaps if it has caused this many moves within this time.
    private static let flapping = (moves: 6, within: Duration.seconds(300))

    private var candidate: (addresses: [IPAddress], due: Instant)?
    private var moves: [Instant] = []

    /// The time at which the addresses that were seen last will have settled; nil if they are the node's.
    var due: Instant? { self.candidate?.due }

    /// Takes note of the machine's addresses, and returns true if the node is to move to them now.
    /// - Parameter fallback: the address that the node has when the machine has none.
    mutating func observe(_ present: [IPAddress], current: [IPAddress], fallback: IPAddress?, now: Instant) -> Bool {
        guard present != current else {
            self.candidate = nil
            return false
        }
        self.moves.removeAll { now - $0 >= Self.flapping.within }
        guard let candidate = self.candidate, candidate.addresses == present else {
            let isLoss = present.allSatisfy { $0 == fallback || current.contains($0) }
            let usual = isLoss ? Self.lossTime : Self.gainTime
            self.candidate = (present, now + (self.moves.count < Self.flapping.moves ? usual : Self.flappingTime))
            return false
        }
        guard now >= candidate.due else { return false }
        self.candidate = nil
        self.moves.append(now)
        return true
    }
}
