internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesClient

/// `mctl version`.
struct ClientVersionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Print the versions of this program and of the API server."
    )

    enum Format: String, CaseIterable, ExpressibleByArgument { case json, yaml }

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Flag(help: "Print the client's version only; no server is needed.") var client = false
    @Option(name: .shortAndLong, help: "Output format.") var output: Format?

    func run() async throws {
        let numbers = String(ProductVersion.kubernetes.dropFirst()).parts(".").map(JSONValue.string)
        var versions: JSONValue = [
            "clientVersion": [
                "major": numbers[0], "minor": numbers[1], "gitVersion": .string(ProductVersion.kubernetes),
                "platform": .string(ProductVersion.platform),
            ]
        ]
        defer { StandardTerminal().write(lines: self.lines(versions)) }
        guard !self.client else { return }
        versions[at: "serverVersion"] = try await Session.with(self.global) {
            try await $0.client.json(APIRequest(path: "/version"))
        }
    }

    private func lines(_ versions: JSONValue) -> [String] {
        switch self.output {
        case .json: [ObjectPrinter.indented(versions, step: "  ")]
        case .yaml: [YAMLWriter.text(versions.sorted)]
        case nil:
            zip(["Client", "Server"], versions.members("")).map { "\($0) Version: \($1.value.text("gitVersion"))" }
        }
    }
}
