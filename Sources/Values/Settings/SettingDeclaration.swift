internal import Documents

/// The arguments of `@Setting`.
struct SettingDeclaration: Sendable {
    /// One or more sentences for the help and the reference page.
    var help: String
    /// The whole key, if it is not the path of the property.
    var key: String?
    var flag: SettingFlag
    /// Nil for the scope of the section.
    var scope: SettingScope?
    var traits: SettingTraits
}

/// The flag of a setting, without its dashes. A string literal is the name that it has instead of the derived one.
package struct SettingFlag: Sendable, ExpressibleByStringLiteral {
    /// The key in lower case with hyphens. In a section with `passedBy`, the section's own name is left out.
    package static let derived = SettingFlag()

    var name: String?
    var direct: String?
    var aliases: [String] = []

    private init() {}

    package init(stringLiteral name: String) { self.name = name }

    /// A flag of the node's commands themselves, even in a section with `passedBy`.
    /// - Parameters:
    ///   - component: the name that the component has for it, if that differs.
    ///   - aliases: further names, such as kubeadm's.
    package static func direct(_ name: String, component: String? = nil, aliases: [String] = []) -> SettingFlag {
        var flag = SettingFlag(stringLiteral: component ?? name)
        flag.direct = name
        flag.aliases = aliases
        return flag
    }
}

/// The machines to which a setting applies, and which must agree on it.
package enum SettingScope: String, Sendable {
    case node = "each node"
    case controlPlane = "each control plane"
    case allControlPlanes = "all control planes alike"
    case cluster = "all nodes alike"

    /// True if workers have no use for the setting.
    package var excludesWorkers: Bool { self == .controlPlane || self == .allControlPlanes }

    /// True if a machine that joins takes the setting from the cluster.
    package var isShared: Bool { self == .allControlPlanes || self == .cluster }
}

/// The ways in which a setting can differ from the usual.
package struct SettingTraits: OptionSet, Sendable {
    package let rawValue: Int

    package init(rawValue: Int) { self.rawValue = rawValue }

    /// A path. A relative one starts at the file that has it, or at the working directory.
    package static let path = Self(rawValue: 1 << 0)
    /// The path of a file that must exist.
    package static let file = Self(rawValue: 1 << 1).union(.path)
    /// A list or a map to which each repetition of the flag adds.
    package static let repeatable = Self(rawValue: 1 << 2)
    /// A list whose flag gives one item each time, which may contain commas.
    package static let oneItemPerFlag = Self(rawValue: 1 << 3).union(.repeatable)
    /// A zero in a file means the default, as it does in much of a KubeletConfiguration.
    package static let zeroIsDefault = Self(rawValue: 1 << 4)
    /// An empty text is a value. Otherwise it means the default.
    package static let mayBeEmpty = Self(rawValue: 1 << 5)
    /// An empty flag is an error, since it probably comes from an unset variable in a script.
    package static let neverEmpty = Self(rawValue: 1 << 6)
    /// The flag is left out of the help.
    package static let hidden = Self(rawValue: 1 << 7)
    /// The setting has no flag.
    package static let fileOnly = Self(rawValue: 1 << 8)
    /// Only a component that runs alone has the setting. A node gives it a value itself.
    package static let standaloneOnly = Self(rawValue: 1 << 9)
    /// A component that runs alone does not have the setting.
    package static let nodeOnly = Self(rawValue: 1 << 10)
    /// The setting is part of a node's identity, so that messages do not suggest to forget it.
    package static let identity = Self(rawValue: 1 << 11).union(.neverEmpty)
    /// Setting it has an effect even with the default value, so that lists of defaults leave it out.
    package static let differsWhenSet = Self(rawValue: 1 << 12)
    /// A restore keeps the machine's value, although the setting is shared and the backup has one.
    package static let survivesRestore = Self(rawValue: 1 << 13)
}

/// A limit on the values of a setting, beyond those of its type.
package struct SettingRule<Value: SettingValue>: Sendable {
    /// Returns the end of a sentence for a value that is not allowed, and else nil.
    package let validate: @Sendable (Value) -> String?
    /// The same limit as keywords of a JSON schema, as far as those can express it.
    private(set) var limits = JSONObject()
    private(set) var normalize: @Sendable (Value) -> Value = { $0 }

    /// - Parameter validate: returns nil for a good value, and else the end of a sentence that begins with the
    ///   setting and its value, such as "is odd".
    package init(_ validate: @escaping @Sendable (Value) -> String?) { self.validate = validate }

    /// Allows all values, and gives those that mean the same one spelling, in which they are compared and saved.
    package static func normalizing(_ normalize: @escaping @Sendable (Value) -> Value) -> Self {
        var rule = Self { _ in nil }
        rule.normalize = normalize
        return rule
    }

    private func limited(least: Value, most: Value? = nil) -> Self {
        var rule = self
        for (keyword, bound) in ["minimum": least, "maximum": most] as KeyValuePairs where bound?.json.string == nil {
            rule.limits[keyword] = bound?.json
        }
        return rule
    }
}

extension SettingRule where Value: Comparable {
    /// Allows the values of a range.
    package static func within(_ range: ClosedRange<Value>) -> Self {
        Self { range.contains($0) ? nil : "is not from \(range.lowerBound.flagText) to \(range.upperBound.flagText)" }
            .limited(least: range.lowerBound, most: range.upperBound)
    }

    /// Allows a value and all above it.
    package static func atLeast(_ least: Value) -> Self {
        Self { $0 >= least ? nil : "must be at least \(least.flagText)" }.limited(least: least)
    }
}

extension SettingRule where Value == Int {
    /// Allows the numbers of TCP and UDP ports.
    package static let port = Self { (1...65_535).contains($0) ? nil : "is not a port from 1 to 65535" }
        .limited(least: 1, most: 65_535)
}

extension SettingRule where Value == Duration {
    /// Allows any duration but zero.
    package static let aboveZero = Self { $0 > .zero ? nil : "must be above zero" }
}
