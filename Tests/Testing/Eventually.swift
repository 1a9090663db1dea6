/// The error of a wait that ran into its time limit.
package struct WaitTimeout: Error, CustomStringConvertible {
    package let description: String
}

/// Polls until `condition` holds, for a change that no event announces.
///
/// The time limit only ends a test that fails, so it is far longer than a slow machine needs.
package func eventually(
    _ expectation: @autoclosure () -> String = "the condition must hold",
    file: String = #fileID,
    line: Int = #line,
    _ condition: () async throws -> Bool
) async throws {
    _ = try await eventualValue(expectation(), file: file, line: line) { try await condition() ? true : nil }
}

/// Polls until `look` finds a value, and returns it; throws `WaitTimeout` if it never does.
package func eventualValue<Value>(
    _ expectation: @autoclosure () -> String,
    file: String = #fileID,
    line: Int = #line,
    _ look: () async throws -> Value?
) async throws -> Value {
    let deadline = ContinuousClock.now + .seconds(90)
    var pause = Duration.milliseconds(5)
    while true {
        // Read first: a process that was held up past the deadline still gets a look after it.
        let isLast = ContinuousClock.now >= deadline
        if let value = try await look() { return value }
        if isLast { throw WaitTimeout(description: "\(file):\(line): timed out: \(expectation())") }
        try await Task.sleep(for: pause)
        pause = min(pause * 2, .milliseconds(50))
    }
}

/// Suspends until the task is cancelled, and then throws `CancellationError`.
package func untilCancelled() async throws {
    let (never, source) = AsyncStream.makeStream(of: Void.self)
    for await _ in never {}
    source.finish()
    throw CancellationError()
}
