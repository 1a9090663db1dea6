/// Matches a text by running all threads of a program in lockstep, in priority order (R. Pike's virtual machine).
struct RegexSearch {
    private struct Thread {
        var place: Int
        var start: Int
    }

    private let program: [RegexInstruction]
    private let text: [Unicode.Scalar]
    /// The remaining step budget; negative once the search has been abandoned.
    private(set) var stepsLeft: Int
    /// For each instruction, the text position at which it was last reached.
    private var reached: [Int]
    private var pending: [Int] = []

    init(program: [RegexInstruction], text: [Unicode.Scalar], stepsLeft: Int) {
        self.program = program
        self.text = text
        self.stepsLeft = stepsLeft
        self.reached = Array(repeating: -1, count: program.count)
    }

    /// Returns the leftmost match at or after `start`; of several that begin there, the one with the highest priority.
    /// - Parameter isAnyEnough: true if the caller only needs to know that there is a match.
    mutating func first(from start: Int, isAnyEnough: Bool) -> Range<Int>? {
        for place in self.reached.indices { self.reached[place] = -1 }
        self.stepsLeft -= self.reached.count
        var match: Range<Int>?
        var threads: [Thread] = []
        var position = start
        while self.stepsLeft >= 0 {
            if match == nil { self.enter(0, position: position, start: position, into: &threads) }
            guard !threads.isEmpty || (match == nil && position < self.text.count) else { return match }
            var next: [Thread] = []
            let scalar = position < self.text.count ? self.text[position] : nil
            step: for thread in threads {
                switch self.program[thread.place] {
                case .set(let set):
                    self.stepsLeft -= (set.ranges.count + set.classes.count) / 64
                    if let scalar, set.contains(scalar) {
                        self.enter(thread.place + 1, position: position + 1, start: thread.start, into: &next)
                    }
                case .match:
                    match = thread.start..<position
                    if isAnyEnough { return match }
                    // Threads of lower priority are dropped.
                    break step
                default: break
                }
            }
            guard position < self.text.count else { return match }
            threads = next
            position += 1
        }
        return nil
    }

    /// Follows the instructions from `place` that consume no input, and adds a thread for each place that they reach.
    private mutating func enter(_ place: Int, position: Int, start: Int, into threads: inout [Thread]) {
        self.pending.append(place)
        while let place = self.pending.popLast() {
            guard self.reached[place] != position else { continue }
            self.reached[place] = position
            self.stepsLeft -= 1
            switch self.program[place] {
            case .jump(let target): self.pending.append(target)
            case .fork(let first, let second):
                self.pending.append(second)
                self.pending.append(first)
            case .assertion(let assertion):
                if assertion.holds(self.text, position) { self.pending.append(place + 1) }
            case .set, .match: threads.append(Thread(place: place, start: start))
            }
        }
    }
}
