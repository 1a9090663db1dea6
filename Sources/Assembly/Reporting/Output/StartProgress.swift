internal import Core

/// Follows the steps that a starting node prints, and decides how long to wait for it. It does no I/O.
package struct StartProgress {
    package static let whereToLook = "`martlet status` shows what is missing, and `martlet logs` why"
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

    /// Takes note of a line of the node's output.
    package mutating func read(_ line: String, now: Instant) {
        guard let (name, isSlow) = Console.step(in: line) else { return }
        if isSlow {
            self.slowSteps.insert("the step \"\(name)\"")
        } else {
            self.slowSteps.remove("the step \"\(name)\"")
            self.lastStep = now
        }
    }

    /// True if there is no point in waiting any longer.
    /// - Parameter isBusy: says whether the machine has more work than processors.
    package func isStuck(now: Instant, isBusy: () -> Bool) -> Bool {
        now - self.start >= Self.totalTime || now - self.lastStep >= Self.stepTime && !isBusy()
    }
}
