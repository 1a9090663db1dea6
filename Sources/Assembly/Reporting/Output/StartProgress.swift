internal import Core

/// Follows the steps that a starting node reports, and decides how long to wait for it. It does no I/O.
package struct StartProgress {
    package static var whereToLook: String { "\(command: .status) shows what is missing, and \(command: .logs()) why" }
    /// The time after which a start that finishes no step counts as stuck, unless the machine is busy.
    private static let stepTime = Duration.seconds(120)
    /// The limit for the whole start, since steps that are repeated for ever look like progress.
    private static let totalTime = Duration.seconds(900)

    private let start: Instant
    private var lastStep: Instant
    private var slowSteps: Set<String> = []

    package init(now: Instant) {
        self.start = now
        self.lastStep = now
    }

    /// The steps that are taking long, in words.
    package var awaited: String {
        self.slowSteps.isEmpty ? "its processes to start" : self.slowSteps.sorted().joined(separator: " and ")
    }

    /// Takes note of an event of the node.
    package mutating func read(_ event: ConsoleEvent, now: Instant) {
        let step = event.step.map { "the step \"\($0)\"" }
        if let step, event.kind == .stepSlow { self.slowSteps.insert(step) }
        if let step, event.kind == .stepDone { self.slowSteps.remove(step) }
        // Of a version without events, all that is known is that it has said something.
        if event.kind == .stepDone || event.kind == .text { self.lastStep = now }
    }

    /// True if there is no point in waiting any longer.
    /// - Parameter isBusy: says whether the machine has more work than processors.
    package func isStuck(now: Instant, isBusy: () -> Bool) -> Bool {
        now - self.start >= Self.totalTime || now - self.lastStep >= Self.stepTime && !isBusy()
    }
}
