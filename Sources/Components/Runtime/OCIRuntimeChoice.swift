internal import Linux

/// The OCI runtimes of the default runtime handler: crun wherever it works, because it is much faster, and else runc.
struct OCIRuntimeChoice: Equatable, Sendable {
    /// The program for most containers.
    let usual: String
    /// The program for containers that do not suit crun. It is the usual one if that was configured or is the only one.
    let fallback: String

    /// - Parameter find: returns the path of an installed program.
    /// - Throws: if none is installed.
    init(
        _ configuration: RuntimeConfiguration,
        kernel: (Int, Int) = KernelRelease.current,
        find: (String) -> String? = { Program($0)?.path }
    ) throws {
        if let given = configuration.ociRuntime {
            self.usual = given.contains("/") ? given : find(given) ?? given
            self.fallback = self.usual
            return
        }
        guard let fallback = find("runc") ?? find("crun") else {
            throw RuntimeError(.failedPrecondition, "OCI runtime crun or runc is not installed")
        }
        // Only Martlet's shim takes the precautions that crun needs, and it needs Linux 5.12 for them.
        let suitsCrun = !configuration.usesForeignShim && kernel >= (5, 12)
        self.usual = suitsCrun ? find("crun") ?? fallback : fallback
        self.fallback = fallback
    }
}
