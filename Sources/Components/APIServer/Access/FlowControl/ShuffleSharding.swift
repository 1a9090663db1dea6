/// Deals each flow a hand of queues, so that a flow that fills its own queues almost certainly leaves every other flow
/// at least one queue that is not full.
enum ShuffleSharding {
    /// Distinct queues for a flow: the hand that its hash stands for, read digit by digit in falling bases.
    static func hand(of hash: UInt64, queues: Int, size: Int) -> [Int] {
        var hash = hash
        var hand: [Int] = []
        for dealt in 0..<min(size, queues) {
            let remaining = UInt64(queues - dealt)
            var card = Int(hash % remaining)
            hash /= remaining
            // The card is an index among those not dealt yet.
            for taken in hand.sorted() where taken <= card { card += 1 }
            hand.append(card)
        }
        return hand
    }

    /// Returns a flow's hash, which, unlike Swift's, is the same in every process.
    static func hash(schema: String, distinguisher: String) -> UInt64 {
        var hash = FNV1a.hash64(Array(schema.utf8) + [0] + Array(distinguisher.utf8))
        // Mixes the bits, so that names that differ only at the end differ in all digits.
        hash = (hash ^ (hash >> 30)) &* 0xBF58_476D_1CE4_E5B9
        hash = (hash ^ (hash >> 27)) &* 0x94D0_49BB_1331_11EB
        return hash ^ (hash >> 31)
    }
}
