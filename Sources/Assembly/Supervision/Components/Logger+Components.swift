package import Logging
internal import Logs

extension Logger {
    /// The logger of one component.
    package func of(_ component: String) -> Logger {
        var logger = self
        logger[metadataKey: LogKey.component] = "\(component)"
        return logger
    }

    /// Runs `body`, and only logs its error, because the next pass tries again.
    /// The task and the line tell one caller's failures from another's.
    package func attempt(task: String = #function, line: Int = #line, _ body: () async throws -> Void)
        async
    {
        let task = "\(task):\(line)"
        do {
            try await body()
            self.succeeded(to: "reconcile", task)
        } catch {
            self.failed(to: "reconcile", task, cause: error, logAfter: .zero)
        }
    }
}
