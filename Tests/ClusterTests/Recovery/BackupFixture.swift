import Foundation
import Linux
import Testing

@testable import Backup
@testable import Lifecycle
@testable import NodeConfiguration
@testable import Reporting

/// A directory with the files of a worker, whose backups need no running cluster.
final class BackupFixture: Sendable {
    let root = FileManager.default.temporaryDirectory.path + "/backup-\(UUID().uuidString)"

    init() throws { try Files.makeDirectories("\(self.root)/data") }

    deinit { try? Files.removeTree(self.root) }

    func options(role: NodeRole = .worker, _ flags: [String: String] = [:]) throws -> ClusterOptions {
        let own = [
            "--role": role.rawValue, "--node-name": "w", "--node-ip": "192.0.2.1", "--data-dir": "\(self.root)/data",
            "--state-dir": "\(self.root)/state", "--control-plane-endpoint": "192.0.2.2:6443",
        ]
        return try ClusterOptions(flags: own.merging(flags) { $1 })
    }

    /// Runs a script in the directory, and returns what it prints. `volume NAME` makes a volume.
    @discardableResult
    func shell(_ script: String) async throws -> String {
        let prelude = #"""
            set -eo pipefail; cd "$0"
            volume() {
                mkdir -p data/volumes/$1/data
                printf 'size=1000000000\nsource=\nproject=0\ncreated=1\n' > data/volumes/$1/record
            }

            """#
        return try await Program(path: "/bin/bash").output(["-c", prelude + script, self.root], bytesMax: 1 << 20)
    }

    /// Writes the worker's backup to `backup.tar`, and returns the warnings.
    @discardableResult
    func backUp(key: BackupKey? = nil, flags: [String: String] = [:]) async throws -> [String] {
        let options = try self.options(flags)
        let writer = BackupWriter(options: options, store: nil, nodesWithVolumes: [options], key: key)
        return try await writer.write(to: "\(self.root)/backup.tar").warnings
    }

    /// Makes `backup.tar` as earlier versions did, from `volumes.tar` and the list of its items.
    func wrap(items: String) async throws {
        try await self.shell(
            #"""
            mkdir -p parts/volumes && cd parts
            printf '%s\n' --node-name=w --role=worker > node-flags
            printf '%s\n' \#(items) > volume-names
            split -b 5000 -d -a 9 ../volumes.tar volumes/
            files=$(find * -type f | LC_ALL=C sort)
            sha256sum $files > SHA256SUMS
            tar -cf ../backup.tar $files SHA256SUMS
            """#
        )
    }

    /// Restores `backup.tar` into the directory `restored`.
    func restore(replaces: Bool = false) async throws {
        let file = try BackupFile(path: "\(self.root)/backup.tar", key: nil, snapshot: nil)
        let volumes = try VolumeRestoration(from: file, of: "w", into: "\(self.root)/restored", replaces: replaces)
        defer { volumes.discardStaged() }
        try await volumes.stage(console: Console())
        volumes.adopt(console: Console())
        if let failure = VolumeRestoration.failure(among: [volumes]) { throw failure }
    }

    func verify(keyFile: String? = nil) async throws -> String {
        let events = try await BackupVerification(path: "\(self.root)/backup.tar", keyFile: keyFile).run()
        return events.map(\.line).joined(separator: "\n")
    }
}
