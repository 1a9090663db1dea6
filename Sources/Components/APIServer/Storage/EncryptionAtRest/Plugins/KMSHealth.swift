/// The `kms-providers` health check.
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

    /// Joins several problems into one text, as Go formats a list of errors.
    static func aggregate(_ problems: [String]) -> String? {
        problems.count > 1 ? "[\(problems.joined(separator: ", "))]" : problems.first
    }
}
