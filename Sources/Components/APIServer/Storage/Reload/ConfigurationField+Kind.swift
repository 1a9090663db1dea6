internal import Documents

extension ConfigurationField {
    /// Reads the root of a YAML or JSON file of a kind, such as those of `apiserver.config.k8s.io`.
    init(yaml: String, kind: String, versions: Set<String>) throws(ConfigurationError) {
        self = try Self(yaml: Array(yaml.utf8)).root(kind: kind, versions: versions)
    }

    /// Returns the value as the root of a configuration of a kind, which may be embedded in another.
    func root(kind: String, versions: Set<String>) throws(ConfigurationError) -> Self {
        guard self["kind"].text == kind, versions.contains(self["apiVersion"].text ?? "") else {
            let names = versions.sorted().joined(separator: ", ")
            throw ConfigurationError(description: "the file is not of kind \(kind) in \(names)")
        }
        return Self(self.value)
    }
}
