package import Documents

/// The source of a setting's value.
package enum SettingOrigin: Hashable, Sendable {
    /// The command line, or the command itself.
    case flag
    /// A file. The line is counted from 1, and is nil where it is not known.
    case file(String, line: Int?)
    /// An earlier start, a backup, or the cluster that the machine joins.
    case saved

    /// The file with its line, as in `config.yaml:7`; nil for other origins.
    package var place: String? {
        guard case .file(let path, let line) = self else { return nil }
        return line.map { "\(path):\($0)" } ?? path
    }
}

/// The value that a source gives a setting.
package struct SettingEntry: Sendable {
    /// The value, in its normal spelling if it is good. Null asks for the default.
    package var value: JSONValue
    /// The source.
    package var origin: SettingOrigin
    /// The reason why the setting cannot have this value; nil if it can.
    var validationError: InvalidSetting?
}

/// The settings that one source sets, or several that were merged: a file, a command line, or what was saved.
///
/// Reading never throws. The document keeps all that is wrong, so that `decode` can report it together.
package struct SettingsDocument<Root: SettingsRoot>: Sendable {
    /// The values by setting.
    package var entries: [SettingDescriptor: SettingEntry] = [:]
    /// The keys of files that are no settings, for the caller to remove if it tolerates them.
    package var unknown: [(key: String, value: JSONValue, origin: SettingOrigin)] = []
    /// The problems that belong to no entry.
    package var otherProblems = SettingProblems()

    /// Creates a document that sets nothing.
    package init() {}

    /// Collects the settings that are set.
    package init(_ root: Root) {
        for setting in root.settings { self.entries[setting.descriptor] = setting.entry }
    }

    /// True if no setting is set.
    package var isEmpty: Bool { self.entries.isEmpty }

    /// The value of a setting, such as `\.node.$name`; nil if it is not set, or wrong.
    package subscript<Value>(path: KeyPath<Root, Setting<Value>>) -> Value.Plain? {
        get { self.entries[Root.descriptor(path)].flatMap { try? Value.Plain(json: $0.value) } }
        set {
            let setting = Root.descriptor(path)
            if let newValue { self.set(setting, to: newValue.json, origin: .flag) } else { self.entries[setting] = nil }
        }
    }

    /// Returns the value that a setting has by this document, which may be its default.
    package func value(of setting: SettingDescriptor) -> JSONValue {
        self.entries[setting]?.value ?? setting.defaultValue
    }

    /// Checks a value and keeps it, even if it is wrong.
    package mutating func set(_ setting: SettingDescriptor, to value: JSONValue, origin: SettingOrigin) {
        var entry = SettingEntry(value: value, origin: origin)
        do throws(InvalidSetting) {
            // Settings are saved one to a line.
            guard !setting.form.text(of: value).utf8.contains(where: { $0 < 0x20 && $0 != 0x09 }) else {
                throw InvalidSetting("has several lines or a control character")
            }
            if !value.isNull { entry.value = try setting.normalize(value) }
        } catch {
            entry.validationError = error
            if origin.place != nil, let (meant, reason) = setting.form.quotingMistake(in: value),
                (try? setting.normalize(meant)) != nil
            {
                entry.validationError = InvalidSetting(reason)
            }
        }
        self.entries[setting] = entry
    }

    /// Lets the values of another document replace these. Its nulls remove them.
    package mutating func merge(_ other: SettingsDocument) {
        // A mistake in a file stays one if a later file replaces the value.
        let replaced = self.filter { other.entries[$0] != nil && self.entries[$0]?.origin.place != nil }
        self.otherProblems.add(replaced.problems)
        for (setting, entry) in other.entries { self.entries[setting] = entry.value.isNull ? nil : entry }
        self.unknown += other.unknown
        self.otherProblems.add(other.otherProblems)
    }

    /// True if both documents give a setting the same value, or neither sets it.
    package func agrees(with other: SettingsDocument, on setting: SettingDescriptor) -> Bool {
        self.entries[setting]?.value == other.entries[setting]?.value
    }

    /// Removes some settings.
    package mutating func remove(where isRemoved: (SettingDescriptor) -> Bool) {
        self.entries = self.entries.filter { !isRemoved($0.key) }
    }

    /// Returns a document with only some of the settings.
    package func filter(_ isIncluded: (SettingDescriptor) -> Bool) -> SettingsDocument {
        var part = SettingsDocument()
        part.entries = self.entries.filter { isIncluded($0.key) }
        return part
    }

    /// All that is wrong with single keys and values.
    package var problems: SettingProblems {
        var problems = self.otherProblems
        for (setting, entry) in self.entries.sorted(by: { $0.key < $1.key }) {
            guard let validationError = entry.validationError else { continue }
            let subject = DocumentSetting(descriptor: setting, entry: entry)
            problems.add(subject.problem("\(validationError.reason)", item: validationError.item), at: entry.origin)
        }
        // Each hint takes long, and a file of another kind has many unknown keys.
        for (key, _, origin) in self.unknown.prefix(SettingProblems.countMax + 1) {
            let sections = Root.schema.sections.filter { !key.hasPrefix($0 + ".") }
            let hint = SettingsSchema<Root>.hint(key, among: Array(sections) + Root.schema.settings.map(\.key))
            problems.add(
                "\(origin.place ?? ""): \(key.prefix(200)) is not a key that Martlet supports\(hint)",
                at: origin
            )
        }
        return problems
    }

    /// Returns the typed settings, and all problems. A setting whose value is wrong has its default.
    package func decode() -> (settings: Root, problems: SettingProblems) {
        let root = Root()
        let members = root.settings(at: Root.place)
        for (member, descriptor) in zip(members, Root.schema.all) {
            member.setting.load(self.entries[descriptor].flatMap { $0.value.isNull ? nil : $0 }, as: descriptor)
        }
        var problems = self.problems
        root.validateAll(&problems)
        return (root, problems)
    }

    /// Returns a setting as this document has it, for a message.
    package func setting(_ descriptor: SettingDescriptor) -> some AnySetting {
        DocumentSetting(descriptor: descriptor, entry: self.entries[descriptor])
    }
}

extension SettingsDocument: Equatable {
    /// Documents are equal if they set the same values, whatever their origins.
    package static func == (left: SettingsDocument, right: SettingsDocument) -> Bool {
        left.entries.mapValues(\.value) == right.entries.mapValues(\.value)
    }
}

extension SettingsRoot {
    /// Returns the descriptor of a setting, such as `\.node.$name`.
    package static func descriptor<Value>(_ path: KeyPath<Self, Setting<Value>>) -> SettingDescriptor {
        Self.defaults[keyPath: path].descriptor
    }
}

struct DocumentSetting: AnySetting {
    let descriptor: SettingDescriptor
    let entry: SettingEntry?
}
