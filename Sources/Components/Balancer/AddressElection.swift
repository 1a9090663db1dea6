internal import Core

/// Elects one holder for each address among the nodes of a link, as VRRP does. A pure machine, which needs neither the
/// API server nor a list of the other nodes.
///
/// Transitions: standby → (silence) → candidate → (no challenge) → holder → (a better holder, or ineligible) → standby.
struct AddressElection {
    /// The interval between passes, each of which sends the node's claims.
    static let interval = Duration.milliseconds(200)
    /// The silence after which a holder counts as gone: three heartbeats may be lost.
    static let silence = Duration.milliseconds(750)
    /// The time in which others can object to a candidate: one pass, even if it comes early.
    private static let challengeTime = Duration.milliseconds(150)
    /// The time for which a new holder keeps announcing, as the old holder's kernel answers until its address expires.
    private static let announcingTime = Duration.seconds(4)

    private enum Role {
        case standby(heardAt: Instant)
        case candidate(since: Instant)
        case holder(announcingSince: Instant)
    }

    /// The outcome of a pass.
    struct Outcome {
        var heartbeat: AddressClaims
        /// The addresses to hold; true for those that neighbours may still look for elsewhere.
        var held: [IPAddress: Bool] = [:]
    }

    private let node: String
    private var roles: [IPAddress: Role] = [:]
    private var passedAt: Instant?

    init(node: String) { self.node = node }

    /// Decides on all addresses.
    /// - Parameters:
    ///   - eligible: the addresses that this node may hold.
    ///   - heard: the heartbeats that have arrived since the last pass, oldest first.
    mutating func pass(eligible: Set<IPAddress>, heard: [AddressClaims], now: Instant) -> Outcome {
        var outcome = Outcome(heartbeat: AddressClaims(node: self.node))
        let wasAway = self.passedAt.map { now - $0 > Self.silence } ?? false
        self.passedAt = now
        let before = self.roles
        // A newly eligible address may already have a holder, which gets time to announce itself.
        self.roles = eligible.reduce(into: [:]) { $0[$1] = before[$1] ?? .standby(heardAt: now) }
        for heartbeat in heard where heartbeat.node != self.node {
            for (address, kind) in heartbeat.claims {
                guard let role = self.roles[address] else { continue }
                let isBetter = wasAway || Self.prefers(heartbeat.node, to: self.node, for: address)
                self.roles[address] = Self.role(role, hearing: kind, fromBetter: isBetter, now: now)
            }
        }
        // Announcing a resignation saves the others the wait, and makes a rival holder announce the address again.
        for case (let address, .holder) in before { outcome.heartbeat.claims[address] = .resigned }
        for (address, role) in self.roles {
            let role = Self.role(role, at: now)
            self.roles[address] = role
            switch role {
            case .standby: break
            case .candidate: outcome.heartbeat.claims[address] = .candidate
            case .holder(let since):
                outcome.heartbeat.claims[address] = .holder
                outcome.held[address] = now - since < Self.announcingTime
            }
        }
        return outcome
    }

    private static func role(_ role: Role, hearing kind: AddressClaims.Kind, fromBetter: Bool, now: Instant) -> Role {
        switch (role, kind) {
        case (.standby, .resigned): .standby(heardAt: now - Self.silence + Self.challengeTime)
        case (.standby, _), (.candidate, .holder): .standby(heardAt: now)
        case (.candidate, .candidate): fromBetter ? .standby(heardAt: now) : role
        case (.candidate, .resigned), (.holder, .candidate): role
        case (.holder, .holder): fromBetter ? .standby(heardAt: now) : .holder(announcingSince: now)
        case (.holder, .resigned): .holder(announcingSince: now)
        }
    }

    private static func role(_ role: Role, at now: Instant) -> Role {
        switch role {
        case .standby(let heardAt) where now - heardAt >= Self.silence: .candidate(since: now)
        case .candidate(let since) where now - since >= Self.challengeTime: .holder(announcingSince: now)
        case .standby, .candidate, .holder: role
        }
    }

    /// Breaks ties by a rendezvous hash (FNV-1a, mixed once more), on which all nodes agree.
    private static func prefers(_ one: String, to other: String, for address: IPAddress) -> Bool {
        func rank(_ node: String) -> UInt64 {
            let hash = FNV1a.hash64(address.bytes + node.utf8)
            return (hash ^ hash >> 32) &* 0x9E37_79B9_7F4A_7C15
        }
        return (rank(one), one) > (rank(other), other)
    }
}
