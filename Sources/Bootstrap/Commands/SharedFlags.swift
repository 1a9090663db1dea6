internal import APIServer
internal import ArgumentParser
internal import Glibc

/// The flags of kube-apiserver that a whole cluster takes.
struct ServerFlags: ParsableArguments {
    @OptionGroup var admission: AdmissionFlags
    @OptionGroup var audit: AuditFlags

    static var names: Set<String> { Set(((try? Self.parse([]))?.given ?? [:]).keys) }

    private var given: [String: String] { self.admission.given.merging(self.audit.given) { own, _ in own } }

    func apply(to options: inout ClusterOptions) throws {
        options.admission = try self.admission.options(defaults: .cluster)
        options.audit = try self.audit.configuration(defaults: .cluster(path: ClusterLayout(options).auditLog))
        options.serverFlags = self.given
    }
}

/// The flag that finds a node which has been started on this machine; all else is known from its last start.
struct InstalledNode: ParsableArguments {
    @Option(help: "The node's data directory.") var dataDir = ClusterOptions.defaultDataDirectory

    func options() throws -> ClusterOptions { try Self.options(in: self.dataDir) }

    /// The options of the last start.
    static func options(in directory: String) throws -> ClusterOptions {
        try HostRequirements.check()
        guard let flags = DirectoryMarker.read(in: directory)?.flags, !flags.isEmpty else {
            throw BootstrapError(.badOption, "there is no cluster in \(directory): name its directory with --data-dir")
        }
        return try ClusterOptions(flags: flags)
    }
}

/// The flag of commands that ask before they destroy something.
struct ConfirmationFlag: ParsableArguments {
    @Flag(
        name: [.customShort("f"), .long, .customShort("y"), .customLong("yes")],
        help: "Proceed without prompting for confirmation."
    )
    var force = false

    /// Asks where there is a terminal to ask at; throws `refusal` unless the answer is yes.
    func ask(_ console: Console, refusal: String) throws {
        guard self.force || isatty(STDIN_FILENO) == 0 || console.confirm("Are you sure you want to proceed?") else {
            throw BootstrapError(.badOption, refusal)
        }
    }
}
