internal import Glibc
internal import Identity
internal import Lifecycle
internal import Linux
internal import Reporting

/// The transfer of an image from Docker or Podman into a cluster (`martlet image load`). It needs a single thread.
///
/// A named cluster that runs gets the image through its registry, which spares the layers that it has. Any other gets a
/// whole archive.
package struct ImageLoad {
    /// The programs that images can be loaded from, in the order in which they are asked.
    package enum Engine: String, CaseIterable, Sendable {
        case docker, podman
    }

    private let cluster: NamedCluster?
    private let dataDirectory: String?
    private let console = Console()

    /// - Parameters:
    ///   - name: a named cluster. Without that and a data directory, it is that of kubectl's current context, and else
    ///     the cluster of `martlet up`.
    ///   - dataDirectory: the data directory of a cluster of `martlet up`.
    package init(cluster name: String?, dataDirectory: String?) throws {
        self.dataDirectory = dataDirectory
        let chosen = name ?? (dataDirectory == nil ? ClusterHome.clusterOfContext : nil)
        if chosen == nil, dataDirectory == nil, let note = IsolatedCluster.missingChoice {
            throw BootstrapError(.badOption, note)
        }
        self.cluster = try chosen.map { try ClusterHome().cluster(named: $0) }
    }

    /// Loads an image under the same name.
    /// - Parameter engine: nil for the first that has the image.
    package func load(_ name: String, from engine: Engine?) throws {
        let (engine, program, id) = try Self.find(name, in: engine.map { [$0] } ?? Engine.allCases)
        if try !self.push(id, as: name, with: program, of: engine) {
            try self.sendArchive(of: id, as: name, with: program)
        }
        self.console.line("Loaded \(name) from \(engine.rawValue)" + (self.cluster.map { " into \($0.name)." } ?? "."))
    }

    private static func find(_ name: String, in engines: [Engine]) throws -> (Engine, program: UserProgram, id: String)
    {
        var answers: [String] = []
        for engine in engines {
            guard let program = UserProgram(engine.rawValue) else {
                answers.append("\(engine.rawValue) is not on the PATH")
                continue
            }
            let outcome = try Self.run(program, ["image", "inspect", "--format", "{{.Id}}", "--", name])
            if outcome.status == 0, let id = Self.text(outcome.output).nonEmpty { return (engine, program, id) }
            answers.append("\(engine.rawValue): \(Self.text(outcome.errors))")
        }
        if Files.exists(name) { answers.append("\(command: .importImage) reads an archive") }
        throw BootstrapError(.badOption, "the image \(name) was not found:" + answers.map { "\n  \($0)" }.joined())
    }

    /// Returns false if the cluster has no registry that the engine reaches, as from a virtual machine.
    private func push(_ id: String, as name: String, with program: UserProgram, of engine: Engine) throws -> Bool {
        guard let cluster = self.cluster, cluster.isRunning, let registry = try cluster.addresses().registry else {
            return false
        }
        // Anybody on the machine can push. Only the cluster's owner can then give the image a name of another registry.
        let pushed = "\(registry)/martlet-load:\(RandomText.token())"
        let outcome: Child.Outcome
        switch engine {
        case .docker:
            _ = try Self.run(program, ["tag", id, pushed])
            defer { _ = try? Self.run(program, ["rmi", "--no-prune", pushed]) }
            outcome = try Self.run(program, ["push", pushed])
        case .podman: outcome = try Self.run(program, ["push", "--tls-verify=false", id, "docker://" + pushed])
        }
        guard outcome.status == 0 else {
            self.console.line(
                "Sending all layers, since the push to \(registry) has failed: \(Self.text(outcome.errors))"
            )
            return false
        }
        try cluster.martlet(["image", "tag", "--move", pushed, name])
        return true
    }

    private func sendArchive(of id: String, as name: String, with program: UserProgram) throws {
        var environment = CurrentProcess.environment.filter { !$0.hasPrefix(NamedCluster.variable + "=") }
        if let cluster = self.cluster { environment.append("\(NamedCluster.variable)=\(cluster.name)") }
        let place = self.dataDirectory.map { ["--data-dir", $0] } ?? []
        // Saved by its ID, the image has none of the engine's names, which Podman begins with localhost.
        func start() throws -> [Int32] {
            let (reading, writing) = try Descriptor.pipe()
            let errors = try Descriptor(duplicating: STDERR_FILENO)
            let save = Child(
                path: program.path,
                arguments: ["save", id],
                environment: environment,
                standard: (nil, writing, errors)
            )
            let arguments = ["image", "import", "--name", name, ImageImport.standardInput] + place
            let load = Child(
                path: Program.ownFile,
                arguments: arguments,
                environment: environment,
                standard: (reading, nil, errors)
            )
            return [try save.start(), try load.start()]
        }
        guard try start().map(Child.wait).allSatisfy({ $0 == 0 }) else { throw ExitStatus(EXIT_FAILURE) }
    }

    private static func run(_ program: UserProgram, _ arguments: [String]) throws -> Child.Outcome {
        let child = Child(path: program.path, arguments: arguments, environment: CurrentProcess.environment)
        return try child.run(silenceMilliseconds: 3_600_000, collectsErrors: true)
    }

    private static func text(_ bytes: [UInt8]) -> String {
        String(decoding: bytes, as: UTF8.self).parts("\n").joined(separator: " ")
    }
}
