internal import Documents
internal import Linux
internal import Synchronization

/// The OCI runtimes that pods can use, by RuntimeClass handler name: the default one (also under the empty name),
/// its two programs by their file names, and the configured ones. State: `Mutex`.
final class RuntimeHandlers: Sendable {
    private static let usualName = "martlet"
    /// The handlers that need no setting, with their programs.
    private static let wellKnown = [
        "nvidia": "nvidia-container-runtime", "nvidia-cdi": "nvidia-container-runtime.cdi", "runsc": "runsc",
    ]
    /// The directory into which NVIDIA's GPU operator installs its programs.
    private static let toolkit = "/usr/local/nvidia/toolkit"

    /// The well-known handlers whose programs the machine has, with their paths.
    static var installed: [String: String] {
        Self.wellKnown.compactMapValues { name in
            Program(name)?.path ?? ["\(Self.toolkit)/\(name)"].first(where: Files.exists)
        }
    }

    let choice: OCIRuntimeChoice
    private let others: [String: String]
    private let features = Mutex<[CRI.RuntimeHandler]?>(nil)

    /// - Parameter others: further programs by name.
    init(_ choice: OCIRuntimeChoice, others: [String: String]) {
        self.choice = choice
        self.others = others
    }

    var names: [String] {
        let programs = [self.choice.usual, self.choice.fallback].map(Self.name)
        return Set(self.others.keys).union(["", Self.usualName] + programs).sorted()
    }

    private static func name(of program: String) -> String { String(program.split(separator: "/").last ?? "") }

    /// Returns the program for a new container. A handler that is no longer configured counts as the default one.
    /// - Parameter layers: the directories of the image, which are read.
    func program(for container: CRI.ContainerConfig, in sandbox: SandboxRecord, layers: [String]) -> String {
        // In a user namespace, crun 1.27 cannot reach the pod's files. crun 1.8 fails to mount a file recursively
        // read-only.
        let suitsCrun =
            self.choice.usual != self.choice.fallback && sandbox.runtimeHandler != Self.name(of: self.choice.fallback)
            && sandbox.identities == nil
            && !container.mounts.contains { $0.recursiveReadOnly } && container.devices.isEmpty
            && MountPoints(layers: layers).arePlain(container.mounts.map(\.containerPath))
        return self.program(sandbox.runtimeHandler, suitsCrun: suitsCrun)
    }

    private func program(_ name: String, suitsCrun: Bool = false) -> String {
        self.others[name] ?? (suitsCrun ? self.choice.usual : self.choice.fallback)
    }

    /// Returns the handlers and their features for the CRI status. The first call blocks.
    func status() -> [CRI.RuntimeHandler] {
        self.features.withLock { known in
            if let known { return known }
            let release = KernelRelease.current
            // Recursive read-only mounts need Linux 5.12.
            let able =
                release >= (5, 12) ? Set(self.names.map { self.program($0) }).filter(Self.hasRecursiveReadOnly) : []
            let found = self.names.map { name in
                CRI.RuntimeHandler {
                    $0.name = name
                    $0.features = CRI.RuntimeHandlerFeatures {
                        $0.recursiveReadOnlyMounts = able.contains(self.program(name))
                        // User namespaces need Linux 6.3, which added ID-mapped mounts of tmpfs volumes.
                        $0.userNamespaces = release >= (6, 3) && UserNamespace.current == nil
                    }
                }
            }
            known = found
            return found
        }
    }

    /// True if an OCI runtime reports support for recursive read-only mounts.
    private static func hasRecursiveReadOnly(_ program: String) -> Bool {
        let outcome = try? Child(path: program, arguments: ["features"]).run(silenceMilliseconds: 5_000)
        guard let outcome, outcome.status == 0 else { return false }
        let features = try? JSONFile.decode(JSONValue.self, from: outcome.output, "features of \(program)")
        return features?["mountOptions"]?.array?.contains(.string("rro")) == true
    }
}
