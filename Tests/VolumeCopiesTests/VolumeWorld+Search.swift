extension VolumeWorld {
    /// Visits all worlds that so many events lead to, breadth first.
    /// - Returns: their number, and the shortest sequence that breaks a rule.
    func search(length: Int) -> (stateCount: Int, failure: String?) {
        var seen: Set<VolumeWorld> = [self]
        var frontier: [(world: VolumeWorld, path: [Event])] = [(self, [])]
        for _ in 0..<length {
            var next: [(world: VolumeWorld, path: [Event])] = []
            for (world, path) in frontier {
                for event in world.events {
                    var successor = world
                    do {
                        try successor.apply(event)
                    } catch {
                        return (seen.count, "\(error.rule) after \((path + [event]).map { "\($0)" })")
                    }
                    guard successor != world, seen.insert(successor).inserted else { continue }
                    next.append((successor, path + [event]))
                }
            }
            frontier = next
        }
        return (seen.count, nil)
    }
}
