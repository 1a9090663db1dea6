/// The feature gates enabled beyond the defaults of Kubernetes 1.32.
package struct FeatureGates: Hashable, Sendable {
    /// An error from parsing a list of feature gates.
    package struct ParsingError: Error, CustomStringConvertible {
        package let description: String
    }

    private static let groups = ["AllAlpha", "AllBeta"]

    /// The accepted feature gate names.
    package static let names = Self.groups + Feature.allCases.map(\.rawValue)

    private var enabled: Set<Feature>

    /// Gates with these features on.
    package init(_ enabled: Set<Feature> = []) {
        self.enabled = enabled
    }

    /// Parses a flag value such as `ImageVolume=true,AllBeta=true,ProcMountType=false`. A setting for one feature
    /// overrides one for all features, and a later setting overrides an earlier one.
    package init(parsing text: String) throws(ParsingError) {
        var choices: [String: Bool] = [:]
        for word in text.split(separator: ",") {
            let parts = word.split(separator: "=", maxSplits: 1).map { part in
                String(part.drop { $0 == " " }.prefix { $0 != " " })
            }
            guard parts.count == 2 else { throw ParsingError(description: "missing bool value for \(word)") }
            guard let isOn = GoSyntax.bool(parts[1]) else {
                throw ParsingError(description: "invalid value of \(parts[0])=\(parts[1]): neither true nor false")
            }
            guard Self.names.contains(parts[0]) else {
                let known = Self.names.joined(separator: ", ")
                throw ParsingError(description: "feature gate \(parts[0]) cannot be switched; these can: \(known)")
            }
            choices[parts[0]] = isOn
        }
        self.enabled = Set(
            Feature.allCases.filter { feature in
                choices[feature.rawValue] ?? choices[feature.isBeta ? "AllBeta" : "AllAlpha"] ?? false
            }
        )
    }

    /// True if the feature gate is enabled.
    package func has(_ feature: Feature) -> Bool { self.enabled.contains(feature) }
}
