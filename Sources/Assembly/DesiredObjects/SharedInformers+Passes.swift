package import KubernetesAPI
package import KubernetesClient
internal import Logging

extension SharedInformers {
    /// Creates informers that use the process's shared clock.
    package convenience init(_ client: KubernetesClient, logger: Logger) {
        self.init(client: client, clock: CoalescingClock.system, seed: .random(in: 0...UInt64.max), logger: logger)
    }

    /// An informer of one object.
    package func informer<T: BuiltInObject>(_ type: T.Type, named key: ObjectKey) throws -> Informer<T> {
        try self.informer(namespace: key.namespace.nonEmpty, fieldSelector: "metadata.name=\(key.name)")
    }

    /// Runs the informers, and `pass` once their caches are filled and then at each tick, until it throws or the task
    /// is cancelled.
    /// - Parameter name: the name of the `Loop`.
    package func run(_ name: String, passingEvery interval: Duration, _ pass: () async throws -> Void) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.run() }
            try await Loop.run(name, timeout: .seconds(300)) {
                await self.waitForSync()
                while true {
                    try Task.checkCancellation()
                    try await pass()
                    try await CoalescingClock.system.tick(every: interval)
                }
            }
        }
    }
}
