import Glibc
import KubernetesClient
import Logging
import ServiceLifecycle
import UnixSignals

/// Work that only one replica may do at a time.
struct Reporter: Service {
    let client: KubernetesClient
    let logger: Logger

    func run() async throws {
        // The Lease is in the pod's namespace. If it cannot be renewed, this throws, and the container is restarted.
        try await LeaderElector(client: self.client, name: "reporter").run {
            while !Task.isCancelled {
                self.logger.info("writing the report")
                try? await Task.sleep(for: .seconds(10))
            }
        }
    }
}

let logger = Logger(label: "reporter")
do {
    let reporter = Reporter(client: try KubernetesClient(logger: logger), logger: logger)
    // A leader that is cancelled releases the Lease, so that the next one need not wait for it to expire.
    try await ServiceGroup(services: [reporter], cancellationSignals: [.sigterm, .sigint], logger: logger).run()
} catch is CancellationError {
    logger.info("stopped")
} catch {
    logger.error("\(error)")
    exit(1)
}
