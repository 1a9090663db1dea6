internal import Core
internal import Linux
internal import Logging
internal import NodeState
package import Reporting
internal import Runtime
internal import StateFiles
internal import Supervision

/// The image archives that lie in a node's `images` directory, which are imported when the node starts.
package struct ImageArchives: Sendable {
    /// The outcome of an archive's last import.
    struct Outcome: StateEntry, Equatable {
        var version: FileStamp?
        /// The IDs of its images.
        var images: [String] = []
        var failure: String?
    }

    private static let suffixes = ["tar", "tar.gz", "tgz", "tar.zst", "tzst", "tar.xz", "txz", "tar.bz2", "tbz"]

    let directory: String

    package init(directory: String) { self.directory = directory }

    var record: NodeStateFile<[String: Outcome]> {
        NodeStateFile("\(self.directory)/archives.json", of: Files.parent(self.directory), formerly: .bare)
    }

    /// The names of the archives, sorted.
    package var names: [String] {
        ((try? Files.names(in: self.directory)) ?? []).filter { name in
            !name.hasPrefix(".") && Self.suffixes.contains { name.hasSuffix(".\($0)") }
        }
    }

    /// The names of the directory's other entries; nil if it cannot be read.
    package var otherNames: [String]? {
        let known = self.names + [Files.lostAndFound, ImageStore.cacheLink, ImageStore.modelLink]
        return (try? Files.names(in: self.directory))?.filter { !known.contains($0) }
    }

    /// A record that cannot be read only makes the archives be imported again.
    private var outcomes: [String: Outcome] { (try? self.record.read()) ?? [:] }

    /// The archives whose import has failed.
    package var findings: [Finding] {
        let outcomes = self.outcomes
        return self.names.compactMap { name in
            outcomes[name]?.failure.map { failure in
                let remedy = "replace or remove it, and restart the node"
                return Finding(
                    .imageImport,
                    "\(self.directory)/\(name) was not imported",
                    cause: failure,
                    remedy: remedy
                )
            }
        }
    }

    /// Imports the archives that are new or changed, or whose images have been removed. One that fails is reported,
    /// and does not keep the node from starting.
    /// - Parameter externalRuntime: the socket of the node's runtime, if that is not the built-in one.
    func importAll(externalRuntime: String?, logger: Logger) async throws {
        let former = self.outcomes
        var outcomes: [String: Outcome] = [:]
        var store: ImageStore?
        for name in self.names {
            let path = "\(self.directory)/\(name)"
            do {
                if let externalRuntime {
                    throw BootstrapError(.badOption, "the runtime at \(externalRuntime) has this node's images")
                }
                let opened = if let store { store } else { try await self.openStore(logger: logger) }
                store = opened
                outcomes[name] = try await self.import(path, into: opened, after: former[name])
            } catch {
                try Task.checkCancellation()
                outcomes[name] = Outcome(failure: "\(error)")
                logger.error(
                    "failed to import an archive",
                    metadata: [LogKey.name: "\(path)", LogKey.error: "\(error)"]
                )
            }
        }
        if outcomes != former { try self.record.write(outcomes) }
    }

    private func openStore(logger: Logger) async throws -> ImageStore {
        try await BlockingWork.run { [directory] in try ImageStore(directory: directory, logger: logger) }
    }

    private func `import`(_ path: String, into store: ImageStore, after former: Outcome?) async throws -> Outcome {
        let version = try FileStamp(path)
        func isPresent(_ id: String) throws -> Bool { try store.find(id)?.hasLostItsNames == false }
        if let former, former.version == version, try former.images.allSatisfy(isPresent) { return former }
        return Outcome(version: version, images: try await store.importImages(from: path).map { "\($0.id)" })
    }
}
