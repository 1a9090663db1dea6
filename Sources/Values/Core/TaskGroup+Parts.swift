/// A part of a component ended though nobody had told it to.
package struct PartEnded: Error, Hashable, Sendable, CustomStringConvertible {
    /// The name of the task that ended, as logged: `node lease`.
    package let name: String

    package init(name: String) {
        self.name = name
    }

    package var description: String { "\(self.name) ended by itself" }
}

extension ThrowingTaskGroup where ChildTaskResult == Void, Failure == any Error {
    /// Adds a part of a component that is to run until it is cancelled. One that returns is as dead as one that throws,
    /// so that throws as well: `next()` ends only by an error while all children are such parts.
    package mutating func addPart(_ name: String, _ body: @escaping @Sendable () async throws -> Void) {
        self.addTask {
            try await body()
            try Task.checkCancellation()
            throw PartEnded(name: name)
        }
    }
}
