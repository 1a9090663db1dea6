internal import ArgumentParser
internal import ClientSession
internal import Linux

/// `mctl kustomize DIRECTORY`, which runs an installed `kustomize`, as `-k` does.
struct KustomizeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "kustomize",
        abstract: "Print the objects of a kustomization."
    )

    @Argument(help: "The directory or URL of the kustomization.") var directory = "."

    func run() async throws { StandardTerminal().write(try Self.build(self.directory)) }

    static func build(_ directory: String) throws -> [UInt8] {
        guard let program = UserProgram("kustomize") else {
            throw CommandError(
                "kustomize is not on the PATH. Get it from your package manager, or from "
                    + "https://github.com/kubernetes-sigs/kustomize/releases"
            )
        }
        let (status, bytes) = try program.output(["build", "--", directory])
        guard status == 0 else { throw CommandError("kustomize build \(directory) failed with exit code \(status)") }
        return bytes
    }
}
