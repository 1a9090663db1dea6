internal import Core
internal import Linux
internal import Reporting
internal import Supervision

/// The folder that controller-runtime's envtest takes as `KUBEBUILDER_ASSETS`. It has a script for each of the three
/// programs that envtest starts.
package enum EnvtestAssets {
    /// Writes the folder, and returns its path. Each program and choice of flags has a folder of its own, so that test
    /// suites which run side by side do not change each other's.
    /// - Parameters:
    ///   - flags: further flags of the API server.
    ///   - directory: the folder to use instead of one in the user's cache.
    package static func install(apiServerFlags flags: [String], in directory: String?) throws -> String {
        let program = Program.ownFile
        let commands = ["etcd": ["store"], "kube-apiserver": ["apiserver"] + flags, "kubectl": ["kubectl"]]
        let variant = String(FNV1a.hash32(([program] + flags).joined(separator: " ").utf8), radix: 36)
        let cached = UserDirectories.cache.map { "\($0)/martlet/envtest/\(variant)" }
        guard let folder = directory.map(Files.absolute) ?? cached else {
            throw BootstrapError(.badOption, "HOME is not set: choose a folder with --bin-dir")
        }
        for name in commands.keys where !Self.isReplaceable("\(folder)/\(name)") {
            throw BootstrapError(.file, "\(folder)/\(name) is another program: choose an empty folder with --bin-dir")
        }
        try Files.makeDirectories(folder)
        for (name, arguments) in commands {
            let words = ([program] + arguments).map(SuggestedCommand.quoted).joined(separator: " ")
            // Before each start, envtest searches a server's help for flags that Martlet does not have.
            let help = "[ \"$1\" != --help ] || { echo 'See martlet \(arguments[0]) --help.'; exit; }\n"
            let script = "\(Self.head)\(name == "kubectl" ? "" : help)exec \(words) \"$@\"\n"
            try Files.replace("\(folder)/\(name)", with: Array(script.utf8), mode: 0o755, durable: false)
        }
        return folder
    }

    private static let head = "#!/bin/sh\n# Made by `martlet envtest`.\n"

    private static func isReplaceable(_ path: String) -> Bool {
        guard let start = try? Descriptor(path: path, .readOnly).read(upTo: Self.head.utf8.count) else { return true }
        return start.isEmpty || start.elementsEqual(Self.head.utf8)
    }
}
