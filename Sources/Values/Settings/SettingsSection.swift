/// A map in a configuration file: a struct whose properties are `Setting`s and further sections.
package protocol SettingsSection: Sendable {
    /// The scope of its settings; nil for that of the enclosing section.
    static var scope: SettingScope? { get }
    /// The flag that passes the flags of this section on to their component, such as `--kubelet-arg`.
    static var passedBy: String? { get }

    /// Adds the problems of values that do not fit each other. Each has been checked by itself before.
    func validate(_ problems: inout SettingProblems)
}

extension SettingsSection {
    package static var scope: SettingScope? { nil }
    package static var passedBy: String? { nil }

    package func validate(_ problems: inout SettingProblems) {}

    /// The sections that lie directly in this one.
    package var sections: [any SettingsSection] {
        Mirror(reflecting: self).children.compactMap {
            Self.isWrapped($0.label) ? nil : $0.value as? any SettingsSection
        }
    }

    /// The settings of this section and of those in it, in the order of their declarations.
    package var settings: [any AnySetting] {
        self.settings(at: SettingPlace(isStandalone: false, section: Self.self)).map(\.setting)
    }

    func settings(at outer: SettingPlace) -> [(place: SettingPlace, setting: any ReflectedSetting)] {
        Mirror(reflecting: self).children.flatMap { label, member in
            var place = outer
            if outer.keys.count < 2 { place.section = Self.self }
            place.scope = Self.scope ?? outer.scope
            place.passedBy = Self.passedBy ?? outer.passedBy
            place.keys.append(String((label ?? "").trimmingPrefix("_")))
            guard Self.isWrapped(label) else { return (member as? any SettingsSection)?.settings(at: place) ?? [] }
            return (member as? any ReflectedSetting).map { [(place: place, setting: $0)] } ?? []
        }
    }

    /// A wrapped property is stored under its name with an underscore. Telling by that spares casts that would fail,
    /// each of which searches all of the program's conformances.
    private static func isWrapped(_ label: String?) -> Bool { label?.hasPrefix("_") == true }

    func validateAll(_ problems: inout SettingProblems) {
        self.validate(&problems)
        for section in self.sections { section.validateAll(&problems) }
    }
}

/// The outermost section, which stands for a whole file or command line.
package protocol SettingsRoot: SettingsSection {
    /// Declare it as `static let schema = SettingsSchema<NAME>()`, so that it is made once.
    static var schema: SettingsSchema<Self> { get }
    /// True for a component that runs alone, and so takes its flags directly.
    static var isStandalone: Bool { get }

    /// Creates the settings for the schema and for decoding. Others use `defaults`.
    init()

    /// Finds the setting that stands for a flag of a component which is not one itself.
    /// - Parameter flag: the spelling with which it is passed on, such as `--kubelet-arg=node-ip`.
    /// - Returns: nil if the component has this value in any case.
    static func substitute(for flag: String, text: String) throws(InvalidSetting) -> SettingDescriptor?
}

extension SettingsRoot {
    package static var isStandalone: Bool { true }

    package static func substitute(for flag: String, text: String) throws(InvalidSetting) -> SettingDescriptor? {
        throw InvalidSetting("is not supported")
    }

    static var place: SettingPlace { SettingPlace(isStandalone: Self.isStandalone, section: Self.self) }

    /// The settings with their defaults.
    package static var defaults: Self { Self.schema.defaults }
}

/// The list of all settings of a root.
package struct SettingsSchema<Root: SettingsRoot>: Sendable {
    /// The settings that users can set, in the order of their declarations.
    package let settings: [SettingDescriptor]
    /// The settings that have a flag of their own, by the type of their section.
    package let flagsBySection: [ObjectIdentifier: [SettingDescriptor]]
    /// The first of those settings under each heading.
    package let headingFlags: [SettingDescriptor]
    let defaults: Root
    /// Those, and the settings that only the other kind of root has.
    let all: [SettingDescriptor]
    let byKey: [String: SettingDescriptor]
    /// The keys of the sections.
    let sections: Set<String>
    private let byFlag: [String: SettingDescriptor]

    /// Collects the declarations. Two settings with one key or one flag are a programming error.
    package init() {
        self.defaults = Root()
        self.all = self.defaults.settings(at: Root.place).map { place, setting in
            let descriptor = setting.makeDescriptor(at: place)
            setting.load(nil, as: descriptor)
            return descriptor
        }
        self.settings = self.all.filter { !$0.traits.contains(Root.isStandalone ? .nodeOnly : .standaloneOnly) }
        let flags = self.settings.filter { $0.passedBy == nil && !$0.traits.contains(.fileOnly) }
        self.flagsBySection = Dictionary(grouping: flags) { ObjectIdentifier($0.section) }
        var headings: Set<String> = []
        self.headingFlags = flags.filter { headings.insert($0.heading).inserted }
        self.byKey = Dictionary(uniqueKeysWithValues: self.all.map { ($0.key, $0) })
        let spellings = self.settings.flatMap { setting in
            Set([setting.flag, setting.componentFlag ?? setting.flag] + setting.aliases).map { ($0, setting) }
        }
        self.byFlag = Dictionary(uniqueKeysWithValues: spellings)
        let keys = self.all.map { $0.key.split(separator: ".") }
        self.sections = Set(keys.flatMap { key in (1..<key.count).map { key.prefix($0).joined(separator: ".") } })
    }

    /// Returns the setting that has this flag, in any of its spellings.
    package func setting(flag: String) -> SettingDescriptor? { self.byFlag[flag] }

    /// Returns the end of an error message, which suggests the key or flag that is most like `word`.
    package static func hint(_ word: String, among candidates: [String]) -> String {
        Spelling.nearest(to: word, among: candidates).map { "; the nearest known one is \($0)" }
            ?? "; `martlet config explain` lists all"
    }
}
