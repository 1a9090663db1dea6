extension FeatureGates {
    /// The API versions that are served only on request.
    static let optionalVersions = Set(ResourceTable.builtIn.resources.filter(\.isOptional).map(\.apiVersion))

    /// Applies a value of `--runtime-config`, such as `resource.k8s.io/v1beta2=true`. A later setting overrides an
    /// earlier one.
    /// - Throws: for a setting that would change anything but the optional versions.
    package mutating func apply(runtimeConfig text: String) throws(ParsingError) {
        for word in text.split(separator: ",") {
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            guard let name = parts.first, let isOn = parts.count == 2 ? GoSyntax.bool(parts[1]) : true else {
                throw ParsingError(description: "invalid value of \(word): neither true nor false")
            }
            // Alpha versions are off by default, also for kube-apiserver.
            if name == "api/alpha", !isOn { continue }
            let isGroup = name == "api/beta" || (name == "api/all" && isOn)
            let versions = Self.optionalVersions.filter { isGroup || $0 == name }
            self.apiVersions = isOn ? self.apiVersions.union(versions) : self.apiVersions.subtracting(versions)
            let isServed = ResourceRegistry.builtIn(with: self).groups.contains { $0.apiVersion == name }
            guard versions.isEmpty, !(isOn && isServed) else { continue }
            let known = Self.optionalVersions.sorted().joined(separator: ", ")
            throw ParsingError(description: "\(name) cannot be switched, unless by a feature gate; these can: \(known)")
        }
    }
}
