internal import Core
package import Identity
package import KubernetesClient
internal import Linux
package import Logging

extension KubernetesClient {
    /// Runs `body`, and shuts the client down however that ends.
    package func shutdown<Result>(after body: () async throws -> Result) async throws -> Result {
        try await withCleanup({ await self.shutdown() }, after: body)
    }

    /// Runs one step of a command with a client of its own, and within the time that a step may take.
    package static func with<Result: Sendable>(
        _ configuration: ClientConfiguration,
        logger: Logger,
        _ body: @escaping @Sendable (KubernetesClient) async throws -> Result
    ) async throws -> Result {
        let client = try KubernetesClient(configuration, logger: logger)
        return try await client.shutdown { try await withStepTimeout("the control plane") { try await body(client) } }
    }
}

/// Runs `body`. After a minute, cancels it and throws a timeout error that names `awaited`.
package func withStepTimeout<Result: Sendable>(
    _ awaited: String,
    _ body: @escaping @Sendable () async throws -> Result
) async throws -> Result {
    let message = "timed out after a minute waiting for \(awaited): run this command again"
    return try await withTimeLimit(.seconds(60), message: message, body)
}

extension Kubeconfig {
    /// Reads the current context of a kubeconfig file. Relative paths in it start at the file's directory.
    package static func connection(at path: String) throws -> Kubeconfig.Connection {
        let directory = path.split(separator: "/", omittingEmptySubsequences: false).dropLast()
        return try Kubeconfig(path: path)
            .connection(directory: directory.isEmpty ? "." : directory.joined(separator: "/"))
    }
}
