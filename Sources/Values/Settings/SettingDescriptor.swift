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
    var keys: [String] = []
    var scope = SettingScope.node
    var passedBy: String?

    /// The flag for the keys: `oidc.issuerURL` gives `oidc-issuer-url`, and `cpuCFSQuota` gives `cpu-cfs-quota`.
    var derivedFlag: String {
        let bytes = Array(self.keys.dropFirst(self.passedBy == nil ? 0 : 1).joined(separator: "-").utf8)
        func isUpper(_ index: Int) -> Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(bytes[index]) }
        var flag: [UInt8] = []
        for index in bytes.indices {
            let isBeforeLower = index + 1 < bytes.count && !isUpper(index + 1)
            if index > 0, isUpper(index), !isUpper(index - 1) || isBeforeLower { flag.append(UInt8(ascii: "-")) }
            flag.append(bytes[index])
        }
        return String(decoding: flag, as: UTF8.self).lowercased()
    }
}
