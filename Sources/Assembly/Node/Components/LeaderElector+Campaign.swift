internal import KubernetesClient
package import Logging

extension LeaderElector {
    /// Calls `run`, and calls it again whenever it loses the leader election, which does not count as a failure.
    package static func campaign(_ logger: Logger, _ run: () async throws -> Void) async throws {
        while true {
            do {
                return try await run()
            } catch is LeadershipLost {
                logger.warning("leadership lost")
            }
        }
    }
}
