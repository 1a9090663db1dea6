internal import KubernetesAPI

/// The settings of a PriorityLevelConfiguration.
struct PriorityLevel: Hashable, Sendable {
    var name: String
    var uid = ""
    /// True if the level's requests always run at once.
    var isExempt = false
    /// The level's share of the server's seats, relative to the other levels.
    var shares = 0
    /// The percentage of its seats that other levels may borrow while they are idle.
    var lendablePercent = 0
    /// The borrowing limit, as a percentage of its own seats; nil: unlimited.
    var borrowingPercent: Int?
    var shape = FairQueues.Shape()

    init(name: String) {
        self.name = name
    }

    init(_ object: FlowControlV1.PriorityLevelConfiguration) {
        self.name = object.metadata.name
        self.uid = object.metadata.uid
        self.isExempt = object.spec.type == .exempt
        if let limited = object.spec.limited {
            self.shares = Int(limited.nominalConcurrencyShares ?? 30)
            self.lendablePercent = Int(limited.lendablePercent ?? 0)
            self.borrowingPercent = limited.borrowingLimitPercent.map { Int($0) }
            if limited.limitResponse.type == .queue, let queuing = limited.limitResponse.queuing {
                self.shape = FairQueues.Shape(
                    queues: min(max(Int(queuing.queues), 1), 10_000),
                    handSize: max(Int(queuing.handSize), 1),
                    lengthMax: max(Int(queuing.queueLengthLimit), 1)
                )
            }
        } else {
            self.shares = Int(object.spec.exempt?.nominalConcurrencyShares ?? 0)
            self.lendablePercent = Int(object.spec.exempt?.lendablePercent ?? 0)
        }
    }

    /// Returns the level's nominal seats: its share of `total` seats, out of `all` shares, rounded up.
    func seats(of total: Int, shares all: Int) -> Int {
        guard all > 0, self.shares > 0 else { return 0 }
        return (total * self.shares + all - 1) / all
    }
}
