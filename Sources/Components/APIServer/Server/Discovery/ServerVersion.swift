internal import Core
internal import Documents

/// The version information served at `/version`.
struct ServerVersion: Sendable {
    /// The Kubernetes version whose API is served, followed by a plus sign and this product's name.
    var gitVersion = ProductVersion.kubernetes
    var platform = ProductVersion.platform

    var json: JSONValue {
        let numbers = self.gitVersion.dropFirst().split(separator: ".")
        let major = JSONValue.string(numbers.first.map(String.init) ?? "")
        let minor = numbers.dropFirst().first.flatMap { Int($0) } ?? 0
        return [
            "major": major, "minor": .string("\(minor)"),
            "emulationMajor": major, "emulationMinor": .string("\(minor)"),
            "minCompatibilityMajor": major, "minCompatibilityMinor": .string("\(minor - 1)"),
            "gitVersion": .string(self.gitVersion),
            "gitCommit": "",
            "gitTreeState": "clean",
            "buildDate": "1970-01-01T00:00:00Z",
            "goVersion": "",
            "compiler": "swift",
            "platform": .string(self.platform),
        ]
    }
}
