internal import Linux

/// The file `.martlet`, which makes a directory a cluster's own, with the flags of the cluster's last start:
///
///     made                          or `found`, where the directory was there before the cluster
///     --data-dir /var/lib/martlet   one line a flag
///
/// Where `martlet reset` has kept volumes, the line `only volumes` takes the place of the flags.
struct DirectoryMarker: Equatable, Sendable {
    static let fileName = ".martlet"

    /// True if the directory was created with the cluster, and is removed with it.
    var wasMade: Bool
    /// The flags of `martlet up`, by name; empty where an earlier version wrote none.
    var flags: [String: String]
    /// True if the cluster is gone, and only its volumes are left.
    var hasOnlyVolumes = false

    init(wasMade: Bool, flags: [String: String]) {
        self.wasMade = wasMade
        self.flags = flags
    }

    /// Reads the file's text.
    init(text: String) {
        let lines = text.split(separator: "\n")
        self.wasMade = lines.first == "made"
        self.flags = [:]
        self.hasOnlyVolumes = lines.contains("only volumes")
        for line in lines where line.hasPrefix("--") {
            let parts = line.split(separator: " ", maxSplits: 1)
            self.flags[String(parts[0])] = parts.count > 1 ? String(parts[1]) : ""
        }
    }

    var text: String {
        let lines = self.flags.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)\n" }
        return (self.wasMade ? "made\n" : "found\n") + (self.hasOnlyVolumes ? "only volumes\n" : lines.joined())
    }

    /// The marker of a directory; nil where there is none.
    static func read(in directory: String) -> DirectoryMarker? {
        Files.line("\(directory)/\(Self.fileName)").map(DirectoryMarker.init(text:))
    }

    /// Writes what differs. A cluster that exists starts on a full disk, too: then it is written by a later start.
    func write(in directory: String) throws {
        guard Self.read(in: directory) != self else { return }
        do throws(SyscallError) {
            try Files.replace("\(directory)/\(Self.fileName)", with: Array(self.text.utf8))
        } catch {
            guard error.isForLackOfSpace else { throw error }
        }
    }
}

extension ClusterOptions {
    /// Throws if the data directory holds a cluster that was made with another value of one of these flags.
    func checkUnchanged(_ names: [String]) throws {
        guard Files.exists(ClusterLayout(self).store), let marker = DirectoryMarker.read(in: self.dataDirectory) else {
            return
        }
        for name in names {
            guard let value = marker.flags[name], value != self.flags[name] else { continue }
            throw BootstrapError(
                .badOption,
                "the cluster on this machine was made with \(name) \(value), which cannot change: give that "
                    + "value, or `martlet reset` deletes the cluster for good"
            )
        }
    }
}
