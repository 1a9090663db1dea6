/// A max-min fair division of a limited resource.
///
/// While the demands fit, each is met. Otherwise the largest are cut down to a common limit, so that a demand of no
/// more than an equal part of the capacity is always met, whatever the others ask for.
package struct FairShares<Key: Hashable> {
    /// The most that one key gets.
    package let limit: Int
    private var remaining: [Key: Int]

    /// - Parameter demands: the amount that each key asks for, which is not negative.
    package init(of capacity: Int, among demands: [Key: Int]) {
        var rest = capacity
        var limit = capacity
        for (index, demand) in demands.values.sorted().enumerated() {
            let equalPart = rest / (demands.count - index)
            guard demand <= equalPart else {
                limit = equalPart
                break
            }
            rest -= demand
        }
        self.limit = limit
        self.remaining = demands.mapValues { min($0, limit) }
    }

    /// Takes an amount out of a key's share. Returns false, and takes nothing, if less is left.
    package mutating func take(_ amount: Int, for key: Key) -> Bool {
        guard amount <= self.remaining[key, default: 0] else { return false }
        self.remaining[key, default: 0] -= amount
        return true
    }
}
