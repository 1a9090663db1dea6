/// The feature gates of a component: the defaults of Kubernetes 1.37, and the user's choices.
package struct FeatureGates: Hashable, Sendable, CustomStringConvertible {
    /// An error from parsing a list of feature gates.
    package struct ParsingError: Error, CustomStringConvertible {
        package let description: String
    }

    private static let groups: [FeatureDefault.Stage: String] = [.alpha: "AllAlpha", .beta: "AllBeta"]
    private static let defaults = FeatureGates(choices: [:])

    /// The accepted feature gate names.
    package static let names = (Array(Self.groups.values) + Array(FeatureDefault.all.keys)).sorted()

    /// The values that were set, by the name of the gate or group.
    package let choices: [String: Bool]
    private let enabled: Set<Feature>
    /// The optional API versions that are served, such as `resource.k8s.io/v1beta2`.
    package var apiVersions: Set<String> = []

    /// The defaults, with some features switched on and others off.
    package init(_ enabled: Set<Feature> = [], without disabled: Set<Feature> = []) {
        let choices = enabled.union(disabled).map { ($0.rawValue, enabled.contains($0)) }
        self = choices.isEmpty ? Self.defaults : Self(choices: Dictionary(uniqueKeysWithValues: choices))
    }

    /// Parses a flag value such as `AllBeta=false,EnvFiles=true`. A setting for one feature
    /// overrides one for all features, and a later setting overrides an earlier one.
    /// - Throws: for a gate that Kubernetes does not have, or has locked to the other value.
    package init(parsing text: String) throws(ParsingError) {
        var choices: [String: Bool] = [:]
        for word in text.split(separator: ",") {
            let parts = word.split(separator: "=", maxSplits: 1).map { part in
                String(part.drop { $0 == " " }.prefix { $0 != " " })
            }
            guard parts.count == 2 else { throw ParsingError(description: "missing bool value for \(word)") }
            let name = parts[0]
            guard let isOn = GoSyntax.bool(parts[1]) else {
                throw ParsingError(description: "invalid value of \(name)=\(parts[1]): neither true nor false")
            }
            guard Self.names.contains(name) else {
                let known = Feature.allCases.map(\.rawValue).sorted().joined(separator: ", ")
                throw ParsingError(description: "unrecognized feature gate: \(name); these can be switched: \(known)")
            }
            guard FeatureDefault.all[name] != FeatureDefault(stage: .locked, isOn: !isOn) else {
                throw ParsingError(
                    description: "cannot set feature gate \(name) to \(isOn), feature is locked to \(!isOn)"
                )
            }
            choices[name] = isOn
        }
        self.init(choices: choices)
    }

    private init(choices: [String: Bool]) {
        self.choices = choices
        self.enabled = Set(
            Feature.allCases.filter { feature in
                guard let standard = FeatureDefault.all[feature.rawValue] else { return false }
                return choices[feature.rawValue] ?? Self.groups[standard.stage].flatMap { choices[$0] } ?? standard.isOn
            }
        )
    }

    /// True if the feature gate is enabled.
    package func has(_ feature: Feature) -> Bool { self.enabled.contains(feature) }

    /// True if the gate was switched on by its name or by `AllBeta`, and is not merely on by default.
    package func isAskedFor(_ feature: Feature) -> Bool {
        self.choices[feature.rawValue] ?? Self.groups[.beta].flatMap { self.choices[$0] } ?? false
    }

    /// True if the gate of this name is enabled. A gate that Kubernetes has removed counts as enabled.
    package func has(named name: String) -> Bool {
        Feature(rawValue: name).map(self.has) ?? FeatureDefault.all[name]?.isOn ?? true
    }

    /// The sorted names of the gates that were set against their defaults, but cannot be switched here.
    package var withoutEffect: [String] {
        self.choices.filter { !Self.groups.values.contains($0.key) && self.has(named: $0.key) != $0.value }.keys
            .sorted()
    }

    /// The choices as a flag value, sorted by name.
    package var description: String {
        self.choices.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }.joined(separator: ",")
    }
}
