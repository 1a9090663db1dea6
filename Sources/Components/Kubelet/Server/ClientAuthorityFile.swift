internal import Core
internal import Linux
internal import Logging
internal import Logs
internal import Transport

/// Follows `--client-ca-file`, so that a CA can be rotated without a restart. Open connections are not affected.
struct ClientAuthorityFile: Sendable {
    let path: String
    /// The server's configuration at its start.
    let tls: TLSServerConfiguration
    let clock: any WallClock
    let logger: Logger

    /// Passes each new bundle to `reload` until cancelled. While the file is missing or invalid, the last one stays.
    func follow(_ reload: @Sendable (TLSServerConfiguration) throws -> Void) async {
        var inForce = self.tls.clientCAPEM
        await FileWatcher.run(pollInterval: .seconds(5), clock: self.clock) { watcher in
            let isWatched = watcher.add(Files.parent(self.path)) && watcher.add(self.path)
            do {
                var tls = self.tls
                tls.clientCAPEM = try await FileThreads.run {
                    String(decoding: try Files.read(self.path), as: UTF8.self)
                }
                if tls.clientCAPEM != inForce { try reload(tls) }
                inForce = tls.clientCAPEM
                self.logger.succeeded(to: "reload client CA bundle", self.path)
            } catch {
                self.logger.failed(to: "reload client CA bundle", self.path, cause: error)
            }
            return isWatched
        }
    }
}
