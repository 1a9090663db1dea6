internal import Documents
internal import Linux
internal import Synchronization
internal import Wire

/// The OCI runtimes that pods can use, by RuntimeClass handler name: the default one (also under the empty name) and
/// the configured ones. State: `Mutex`.
final class RuntimeHandlers: Sendable {
    private static let usualName = "martlet"

    private let programs: [String: String]
    private let features = Mutex<[CRI.RuntimeHandler]?>(nil)

    /// - Parameter others: further programs by name.
    init(usual: String, others: [String: String]) {
        self.programs = ["": usual, Self.usualName: usual].merging(others) { $1 }
    }

    var names: [String] { self.programs.keys.sorted() }

    /// Returns a handler's program. A handler that was removed from the configuration falls back to the default.
    func program(_ name: String) -> String { self.programs[name] ?? self.programs[""] ?? "" }

    /// Returns the handlers and their features for the CRI status. The first call blocks.
    func status() -> [CRI.RuntimeHandler] {
        self.features.withLock { known in
            if let known { return known }
            let release = Self.kernelRelease
            // Recursive read-only mounts need Linux 5.12.
            let able = release >= (5, 12) ? Set(self.programs.values).filter(Self.hasRecursiveReadOnly) : []
            let found = self.names.map { name in
                CRI.RuntimeHandler {
                    $0.name = name
                    $0.features = CRI.RuntimeHandlerFeatures {
                        $0.recursiveReadOnlyMounts = able.contains(self.program(name))
                        // User namespaces need Linux 6.3, which added ID-mapped mounts of tmpfs volumes.
                        $0.userNamespaces = release >= (6, 3)
                    }
                }
            }
            known = found
            return found
        }
    }

    private static var kernelRelease: (Int, Int) {
        let parts = (Files.line("/proc/sys/kernel/osrelease") ?? "").split(separator: ".").prefix(2).map {
            Int($0.prefix(while: \.isNumber)) ?? 0
        }
        return parts.count == 2 ? (parts[0], parts[1]) : (0, 0)
    }

    /// True if an OCI runtime reports support for recursive read-only mounts.
    private static func hasRecursiveReadOnly(_ program: String) -> Bool {
        let outcome = try? Child(path: program, arguments: ["features"]).run(silenceMilliseconds: 5_000)
        guard let outcome, outcome.status == 0 else { return false }
        let features = try? JSONFile.decode(JSONValue.self, from: outcome.output, "features of \(program)")
        return features?["mountOptions"]?.array?.contains(.string("rro")) == true
    }
}
