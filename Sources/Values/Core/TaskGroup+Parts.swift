/// The error for a component's long-running task that returned without being cancelled.
package struct PartEnded: Error, Hashable, Sendable, CustomStringConvertible {
    /// The name of the task that ended, as logged: `node lease`.
    package let name: String

    package init(name: String) {
        self.name = name
    }

    package var description: String { "\(self.name) ended by itself" }
}

extension ThrowingTaskGroup where ChildTaskResult == Void, Failure == any Error {
    /// Adds a component's task that must run until it is cancelled. If it returns, that is a failure too, and it throws
    /// `PartEnded`. So while all children are such tasks, `next()` only ever ends with an error.
    package mutating func addPart(_ name: String, _ body: @escaping @Sendable () async throws -> Void) {
        self.addTask {
            try await body()
            try Task.checkCancellation()
            throw PartEnded(name: name)
        }
    }
}
