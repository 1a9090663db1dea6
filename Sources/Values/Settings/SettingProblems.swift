internal import Documents

/// All that is wrong with some settings, for one error message.
package struct SettingProblems: Sendable {
    /// The number of problems that a message lists.
    static let countMax = 30

    private var found: [(text: String, origin: SettingOrigin?)] = []

    /// Creates an empty list.
    package init() {}

    /// Adds a problem of a setting. It is left out if a value that it mentions was wrong by itself, since the check
    /// has then seen the default instead.
    package mutating func add(_ subject: any AnySetting, _ reason: SettingPhrase, item: String? = nil) {
        guard ([subject] + reason.settings).allSatisfy({ $0.entry?.validationError == nil }) else { return }
        self.add(subject.problem(reason, item: item), at: subject.entry?.origin)
    }

    /// Adds a problem that is a whole sentence already.
    package mutating func add(_ text: String, at origin: SettingOrigin? = nil) {
        if !self.found.contains(where: { $0.text == text }) { self.found.append((text, origin)) }
    }

    /// Adds the problems of another list.
    package mutating func add(_ other: SettingProblems) {
        for (text, origin) in other.found { self.add(text, at: origin) }
    }

    /// The problems: those of files in the order of their lines, and then the others.
    package var texts: [String] {
        let ordered = self.found.sorted { left, right in
            guard case .file(let path, let line) = left.origin else { return false }
            guard case .file(let otherPath, let otherLine) = right.origin else { return true }
            return path == otherPath ? line ?? 0 < otherLine ?? 0 : path < otherPath
        }
        return ordered.map(\.text)
    }

    /// The message that lists the problems; nil if there are none.
    package var message: String? {
        let texts = self.texts
        guard texts.count > 1 else { return texts.first }
        let lines = texts.prefix(Self.countMax).map { "\n  - " + $0.replacing("\n", with: "\n    ") }
        let count = texts.count > Self.countMax ? "more than \(Self.countMax)" : "\(texts.count)"
        return "the settings have \(count) problems:\(lines.joined())"
    }
}

/// A part of a message that may name settings, as in `"needs \(self.$pool)"`. They appear as keys in a message about
/// a file, and otherwise as flags.
package struct SettingPhrase: ExpressibleByStringInterpolation, StringInterpolationProtocol {
    fileprivate var withKeys = ""
    fileprivate var withFlags = ""
    fileprivate var settings: [any AnySetting] = []

    package init(literalCapacity: Int, interpolationCount: Int) {}

    package init(stringLiteral text: String) { self.appendLiteral(text) }

    package init(stringInterpolation phrase: SettingPhrase) { self = phrase }

    package mutating func appendLiteral(_ text: String) {
        self.withKeys += text
        self.withFlags += text
    }

    /// Appends the description of a value.
    package mutating func appendInterpolation(_ value: some CustomStringConvertible) {
        self.appendLiteral(value.description)
    }

    /// Appends the name of a setting.
    package mutating func appendInterpolation(_ setting: any AnySetting) {
        self.withKeys += setting.descriptor.key
        self.withFlags += setting.flag
        self.settings.append(setting)
    }
}

extension AnySetting {
    /// Returns a sentence about this setting's value, in the terms in which the user has set it.
    /// - Parameters:
    ///   - reason: the words that follow the setting and its value.
    ///   - item: the part of the value that is meant, if it is not the whole.
    package func problem(_ reason: SettingPhrase, item: String? = nil) -> String {
        let text = item ?? self.descriptor.form.text(of: self.json)
        let isPlain = !text.isEmpty && !text.utf8.contains { $0 <= 0x20 || $0 == 0x7F }
        let value = (isPlain ? text : JSONValue.string(text).text).prefix(200)
        if self.entry?.origin == .saved, self.descriptor.traits.contains(.file), reason.settings.isEmpty {
            // To forget the setting would drop all that the file configures, such as the cluster's policies.
            let remedy = "Repair the file, or put it back: it is needed as long as \(self.descriptor.key) is set."
            return "\(self.flag) \(value) \(reason.withFlags)\n\(remedy)"
        }
        let involved: [any AnySetting] = [self] + reason.settings
        // A default is wrong only because of another setting, which then gives the place.
        guard let place = involved.compactMap(\.entry).first?.origin.place else {
            return "\(self.flag) \(value) \(reason.withFlags)" + involved.map(\.note).joined()
        }
        let notes = involved.filter { $0.entry?.origin == .saved }.map(\.note)
        let shown = self.entry == nil ? "\(value) (the default)" : "\(value)"
        return "\(place): \(self.descriptor.key) \(shown) \(reason.withKeys)" + notes.joined()
    }

    /// A line for the end of a message that names the flag, which says where else the value is from. It begins with a
    /// line break, and is empty if the value is from the command line or the default.
    package var note: String {
        let key = self.descriptor.key
        if let place = self.entry?.origin.place { return "\n\(self.flag) is \(key) in \(place)." }
        guard self.entry?.origin == .saved else { return "" }
        let remedy = self.descriptor.traits.contains(.identity) ? "" : "; \(ChosenCluster.unsetCommand(key)) forgets it"
        return "\n\(self.flag) is saved from an earlier start\(remedy)."
    }
}
