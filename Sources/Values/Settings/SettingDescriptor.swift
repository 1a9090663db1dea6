package import Documents

/// All that is known of a setting apart from its value: its declaration, and what follows from its place.
package final class SettingDescriptor: Sendable {
    /// The key in a file, with dots between its levels.
    package let key: String
    /// The spelling on a command line, up to the value: `--dns-port`, or `--kubelet-arg=max-pods`.
    package let flag: String
    /// The flag that passes this one on to a component, such as `--kubelet-arg`; nil for a flag of its own.
    package let passedBy: String?
    /// Further spellings of `flag`.
    package let aliases: [String]
    /// The outermost section below the root that declares it; the root itself for one of its own settings.
    package let section: any SettingsSection.Type
    /// The heading of that section in the help.
    package let heading: String
    /// The description, in full sentences.
    package let help: String
    /// The machines to which the setting applies.
    package let scope: SettingScope
    /// The ways in which it differs from the usual.
    package let traits: SettingTraits
    /// The shape of its values.
    package let form: SettingForm
    /// The default; null if there is none.
    package let defaultValue: JSONValue
    /// The JSON schema keywords that follow from its rule, such as `minimum`.
    let limits: JSONObject
    /// The spelling with which a component's own name for it is passed on; nil if it is not a component's.
    let componentFlag: String?
    /// True if the flag is the component's own, and not one of the node's commands.
    let isOfComponent: Bool
    /// Checks a value, and returns it in its normal spelling.
    let normalize: @Sendable (JSONValue) throws(InvalidSetting) -> JSONValue

    init(
        _ declaration: SettingDeclaration,
        at place: SettingPlace,
        form: SettingForm,
        default defaultValue: JSONValue,
        limits: JSONObject,
        normalize: @escaping @Sendable (JSONValue) throws(InvalidSetting) -> JSONValue
    ) {
        let name = declaration.flag.name ?? place.derivedFlag
        let direct = place.isStandalone ? name : declaration.flag.direct
        self.key = declaration.key ?? place.keys.joined(separator: ".")
        self.passedBy = direct == nil ? place.passedBy : nil
        self.flag = self.passedBy.map { "\($0)=\(name)" } ?? "--\(direct ?? name)"
        self.componentFlag = place.passedBy.map { "\($0)=\(name)" }
        self.isOfComponent = place.passedBy != nil && declaration.flag.direct == nil
        self.aliases = place.isStandalone ? [] : declaration.flag.aliases.map { "--\($0)" }
        self.section = place.section
        self.heading = place.keys.count > 1 ? SettingPlace.words(of: place.keys[0]).joined(separator: " ") : "general"
        self.limits = limits
        self.help = declaration.help
        self.scope = declaration.scope ?? place.scope
        self.traits = declaration.traits
        self.form = form
        self.defaultValue = defaultValue
        self.normalize = normalize
    }

    /// The flag as its component knows it, such as `--max-pods`.
    package var shortFlag: String { self.passedBy.map { "--" + self.flag.dropFirst($0.count + 1) } ?? self.flag }

    /// The default as the text of a flag; nil if there is none, or if it is empty.
    package var defaultText: String? { self.form.text(of: self.defaultValue).nonEmpty }

    /// The type in words, such as "an integer".
    package var summary: String { self.traits.contains(.path) ? "a path" : self.form.summary }

    /// True for the key of this setting, and for that of a section above it.
    package func isAt(_ key: String) -> Bool { self.key == key || self.key.hasPrefix(key + ".") }
}

extension SettingDescriptor: Hashable, Comparable {
    package static func == (left: SettingDescriptor, right: SettingDescriptor) -> Bool { left.key == right.key }

    /// Settings are listed in the order of their flags.
    package static func < (left: SettingDescriptor, right: SettingDescriptor) -> Bool { left.flag < right.flag }

    package func hash(into hasher: inout Hasher) { hasher.combine(self.key) }
}

/// The place of a property in the tree of sections, with what it inherits from those above it.
struct SettingPlace {
    let isStandalone: Bool
    var section: any SettingsSection.Type
    var keys: [String] = []
    var scope = SettingScope.node
    var passedBy: String?

    /// The flag for the keys: `oidc.issuerURL` gives `oidc-issuer-url`.
    var derivedFlag: String {
        self.keys.dropFirst(self.passedBy == nil ? 0 : 1).flatMap(Self.words).joined(separator: "-")
    }

    /// Returns the words of a key in lower case: `cpuCFSQuota` gives `cpu`, `cfs` and `quota`.
    static func words(of key: String) -> [String] {
        let bytes = Array(key.utf8)
        func isUpper(_ index: Int) -> Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(bytes[index]) }
        let starts = bytes.indices.filter { index in
            let isBeforeLower = index + 1 < bytes.count && !isUpper(index + 1)
            return index == 0 || isUpper(index) && (!isUpper(index - 1) || isBeforeLower)
        }
        return zip(starts, starts.dropFirst() + [bytes.count]).map {
            String(decoding: bytes[$0..<$1], as: UTF8.self).lowercased()
        }
    }
}
