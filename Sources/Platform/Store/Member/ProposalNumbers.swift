internal import Synchronization

/// Generates IDs for proposals and reads. They are unique in this member, and unlikely to collide with another's.
final class ProposalNumbers: Sendable {
    private let next: Atomic<UInt64>

    init(startingAt first: UInt64) {
        self.next = Atomic(first)
    }

    func draw() -> UInt64 {
        self.next.wrappingAdd(1, ordering: .relaxed).oldValue
    }
}
