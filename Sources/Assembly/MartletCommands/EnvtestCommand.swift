internal import ArgumentParser
internal import Envtest
internal import Linux
internal import Reporting

/// `martlet envtest`: a control plane for the tests of operators, which needs no root.
struct EnvtestCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "envtest",
        abstract: "Provide an API server for the tests of an operator, without root.",
        discussion: """
            Examples:

              KUBEBUILDER_ASSETS=$(martlet envtest) go test ./...
              KUBEBUILDER_ASSETS=$(martlet envtest --simulated-nodes 3) go test ./...
              martlet envtest serve --controllers
            """,
        subcommands: [Assets.self, Serve.self],
        defaultSubcommand: Assets.self
    )

    struct Assets: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "assets",
            abstract: "Print a folder to use as KUBEBUILDER_ASSETS with controller-runtime's envtest."
        )

        @OptionGroup var simulation: SimulationFlags
        @Option(help: "The folder to make; by default one in ~/.cache/martlet/envtest.") var binDir: String?

        func run() async throws {
            Console().line(try EnvtestAssets.install(apiServerFlags: self.simulation.arguments, in: self.binDir))
        }
    }

    struct Serve: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "serve",
            abstract: "Run an empty API server on a free port, and print the path of its kubeconfig when it is ready.",
            discussion: "It runs until SIGTERM or SIGINT, and then removes its files."
        )

        @OptionGroup var simulation: SimulationFlags
        @Option(help: "The directory in which it makes its own; by default that for temporary files.") var dir: String?
        @Argument(parsing: .postTerminator, help: "Further flags of `martlet apiserver`, after --.")
        var flags: [String] = []

        func validate() throws {
            let own = ["--secure-port", "--cert-dir", "--tls-cert-file", "--token-auth-file"]
            guard let flag = self.flags.map({ $0.cut(at: "=").head }).first(where: own.contains) else { return }
            throw ValidationError("\(flag) would not fit the kubeconfig: leave it out, or run `martlet apiserver`")
        }

        func run() async throws {
            let files = try TestServerFiles(in: self.dir ?? CurrentProcess.temporaryDirectory)
            defer { try? files.remove() }
            let server = try APIServerCommand.parse(files.flags + self.simulation.arguments + self.flags)
            let logger = server.logging.logger(component: "apiserver")
            try await withThrowingTaskGroup(of: Bool.self) { group in
                group.addTask {
                    Console().line(try await files.writeKubeconfigWhenReady(logger: logger))
                    return false
                }
                group.addTask {
                    try await server.run()
                    return true
                }
                defer { group.cancelAll() }
                for try await hasEnded in group where hasEnded { return }
            }
        }
    }
}

/// The flags that give a test's API server more of a cluster.
struct SimulationFlags: ParsableArguments {
    @Flag(help: "Also run the controllers: garbage collection, the deletion of namespaces, and those of workloads.")
    var controllers = false
    @Option(help: "Also run the controllers, the scheduler, and this many nodes on which pods become Ready at once.")
    var simulatedNodes = 0

    var runsControllers: Bool { self.controllers || self.simulatedNodes > 0 }

    /// The same choice as a command line.
    var arguments: [String] {
        self.runsControllers ? ["--controllers", "--simulated-nodes=\(self.simulatedNodes)"] : []
    }

    func validate() throws {
        guard (0...5000).contains(self.simulatedNodes) else {
            throw ValidationError("--simulated-nodes \(self.simulatedNodes) is not from 0 to 5000")
        }
    }
}
