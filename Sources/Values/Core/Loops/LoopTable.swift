internal import Synchronization

/// The loops of one process.
///
/// State: `Mutex`.
package final class LoopTable: Sendable {
    private struct State {
        var loops: [ObjectIdentifier: Loop] = [:]
        /// The stuck loops of the last report; nil if a loop has begun or ended since.
        var reportedStuck: [LoopHealth]?
    }

    /// The time between two checks.
    package static let interval = Duration.seconds(5)
    /// The time without progress after which most loops count as stuck.
    package static let timeout = Duration.seconds(60)
    /// The same for loops that call drivers or plugins, or go through much data.
    package static let longTimeout = Duration.seconds(15 * 60)

    /// The table for the loops of this task and its children; nil if nobody watches them.
    @TaskLocal package static var current: LoopTable?

    private let state = Mutex(State())

    package init() {}

    func add(_ loop: Loop) { self.set(loop, for: loop) }

    func remove(_ loop: Loop) { self.set(nil, for: loop) }

    private func set(_ value: Loop?, for loop: Loop) {
        self.state.withLock { state in
            state.loops[ObjectIdentifier(loop)] = value
            if loop.isLasting { state.reportedStuck = nil }
        }
    }

    /// Takes one look at every loop, as is due every `interval`.
    /// - Returns: the loops by name, each name with its worst state; nil if nothing has changed since the last call.
    package func check(now: Instant) -> [LoopHealth]? {
        let loops = self.state.withLock { Array($0.loops.values) }
        return self.report(stuck: loops.compactMap { $0.check(now: now) })
    }

    #if DEBUG
        /// A fail point for tests: holds up the loops of one name, and lets all others go on. Time passes only for
        /// the former, and so fast that they are stuck at once.
        package func check(stalling name: String, now: Instant) -> [LoopHealth]? {
            var stuck: [LoopHealth] = []
            for loop in self.state.withLock({ Array($0.loops.values) }) {
                loop.stall(loop.name == name)
                guard loop.name == name else { continue }
                let checks = 0...Int(Self.longTimeout / Self.interval) + 1
                stuck += checks.compactMap { _ in loop.check(now: now) }.prefix(1)
            }
            return self.report(stuck: stuck)
        }
    #endif

    private func report(stuck: [LoopHealth]) -> [LoopHealth]? {
        let stuck = stuck.worstByName
        let loops = self.state.withLock { state -> [Loop]? in
            guard state.reportedStuck != stuck else { return nil }
            state.reportedStuck = stuck
            return state.loops.values.filter(\.isLasting)
        }
        return loops.map { (stuck + $0.map { LoopHealth(name: $0.name) }).worstByName }
    }
}
