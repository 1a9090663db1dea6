import Testing

/// What scripts that try kubectl's subcommands have in common.
enum KubectlScript {
    /// A cluster with a Deployment `web` of one replica, whose manifest is `$D/web.yaml`; `$node` is the node.
    static let start = ShellScript.text("KubectlScript/start")

    /// Expects each section to be as given.
    static func compare(_ output: [String: String], _ expected: [String: String]) {
        for (name, text) in expected.sorted(by: { $0.key < $1.key }) {
            #expect(output[name] == text, "== \(name)\n\(output[name] ?? "\(output)")")
        }
    }
}
