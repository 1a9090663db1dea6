internal import Synchronization

/// A value that is replaced as a whole while others read it. State: `Mutex`.
final class Replaceable<Value: Sendable>: Sendable {
    private let state: Mutex<Value>

    init(_ value: Value) {
        self.state = Mutex(value)
    }

    var value: Value { self.state.withLock { $0 } }

    func replace(by value: Value) { self.state.withLock { $0 = value } }

    /// Replaces the value by what `body` makes of it.
    func change<Result: Sendable>(_ body: (inout Value) throws -> Result) rethrows -> Result {
        try self.state.withLock { try body(&$0) }
    }
}
