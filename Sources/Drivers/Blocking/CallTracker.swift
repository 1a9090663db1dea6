/// A pure state machine that decides which blocking calls may run, and knows for how long each has been stalled.
///
/// Calls wait only for others in their own lane. A call is stalled while its thread uses no processor time, which tells
/// a file system that does not answer from a long walk through many files.
struct CallTracker {
    typealias CallID = UInt64

    /// A group of calls that share a limit on threads.
    struct Lane: Hashable, Sendable {
        /// The UID of a pod; empty for the node's own work.
        var pod = ""
        var name: String
        var threadsMax: Int
    }

    private struct Running {
        let id: CallID
        /// The processor time of the call's thread at its last progress.
        var processorTime: Duration?
        var stall = Duration.zero
    }

    private struct Calls {
        var running: [Running] = []
        var waiting: [CallID] = []
    }

    /// The processor time that counts as progress. A thread that only wakes up to wait again uses less.
    private static let progressMin = Duration.microseconds(200)

    private var lanes: [Lane: Calls] = [:]

    var isEmpty: Bool { self.lanes.isEmpty }

    /// Takes a new call. Returns true if it runs at once, and false if it waits.
    mutating func add(_ id: CallID, to lane: Lane) -> Bool {
        guard self.lanes[lane, default: Calls()].running.count < lane.threadsMax else {
            self.lanes[lane]?.waiting.append(id)
            return false
        }
        self.lanes[lane, default: Calls()].running.append(Running(id: id))
        return true
    }

    /// Removes a call that waits. Returns false for one that runs or has ended.
    mutating func withdraw(_ id: CallID, from lane: Lane) -> Bool {
        guard let index = self.lanes[lane]?.waiting.firstIndex(of: id) else { return false }
        self.lanes[lane]?.waiting.remove(at: index)
        return true
    }

    /// Removes a call that has returned. Returns the call that runs in its place, if any.
    mutating func finish(_ id: CallID, in lane: Lane) -> CallID? {
        guard var calls = self.lanes.removeValue(forKey: lane) else { return nil }
        calls.running.removeAll { $0.id == id }
        let next = calls.waiting.isEmpty ? nil : calls.waiting.removeFirst()
        if let next { calls.running.append(Running(id: next)) }
        if !calls.running.isEmpty { self.lanes[lane] = calls }
        return next
    }

    /// Takes the processor time of a running call's thread.
    /// - Parameter interval: the time since the previous sample.
    mutating func sample(_ id: CallID, in lane: Lane, processorTime: Duration, after interval: Duration) {
        guard let index = self.lanes[lane]?.running.firstIndex(where: { $0.id == id }) else { return }
        if let last = self.lanes[lane]?.running[index].processorTime, processorTime - last < Self.progressMin {
            self.lanes[lane]?.running[index].stall += interval
        } else {
            self.lanes[lane]?.running[index] = Running(id: id, processorTime: processorTime)
        }
    }

    /// Returns the running call on which a call depends, and its stall. That is the call itself or, if it waits, the
    /// least stalled one in its lane.
    func blocker(of id: CallID, in lane: Lane) -> (id: CallID, stall: Duration)? {
        let running = self.lanes[lane]?.running ?? []
        let found = running.first { $0.id == id } ?? running.min { $0.stall < $1.stall }
        return found.map { ($0.id, $0.stall) }
    }
}
