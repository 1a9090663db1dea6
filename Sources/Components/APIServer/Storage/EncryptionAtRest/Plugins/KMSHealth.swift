/// The health of the plugins, as `kms-providers` among the server's checks tells it.
enum KMSHealth {
    static let name = "kms-providers"

    /// The health check failures of the KMS plugins; nil if all are healthy.
    static func problem(of plugins: [KMSProvider]) async -> String? {
        var problems: [String] = []
        for (index, plugin) in plugins.enumerated() {
            if let problem = await plugin.check() { problems.append("kms-provider-\(index): \(problem)") }
        }
        return Self.aggregate(problems)
    }

    /// Several problems in one text, as Go's lists of errors show them.
    static func aggregate(_ problems: [String]) -> String? {
        problems.count > 1 ? "[\(problems.joined(separator: ", "))]" : problems.first
    }
}
