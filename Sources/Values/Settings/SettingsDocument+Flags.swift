internal import Documents

extension SettingsDocument {
    /// Reads what `flags` has returned, in this version of Martlet or in another.
    package init(saved flags: [String: String]) {
        self.init()
        for (flag, text) in flags.sorted(by: { $0.key < $1.key }) {
            guard let setting = Root.schema.setting(flag: flag) else {
                self.otherProblems.add("the saved flag \(flag) is unknown to this version of Martlet", at: .saved)
                continue
            }
            let value = setting.flagValue(text)
            if !value.isNull { self.set(setting, to: value, origin: .saved) }
        }
    }

    /// The values as texts, by flag. Settings are saved and exchanged in this form, which all versions can read.
    package var flags: [String: String] {
        Dictionary(uniqueKeysWithValues: self.entries.map { ($0.flag, $0.form.text(of: $1.value)) })
    }

    /// The command line that sets these values. An empty value is a word of its own, since the parser takes `--flag=`
    /// for a flag without one.
    package var arguments: [String] {
        self.assignments.flatMap { assignment in
            let isEmpty = assignment.firstIndex(of: "=") == assignment.indices.last
            return isEmpty ? [String(assignment.dropLast()), ""] : [assignment]
        }
    }

    /// These values, each as `--flag=value`.
    package var assignments: [String] {
        self.entries.sorted { $0.key < $1.key }.map { setting, entry in
            let hasSeveral = setting.traits.contains(.oneItemPerFlag) && entry.value.array?.count != 1
            return "\(setting.flag)=\(hasSeveral ? entry.value.text : setting.form.text(of: entry.value))"
        }
    }

    /// Adds a flag of a command line.
    /// - Parameters:
    ///   - flag: any spelling of a setting, such as `--dns-port` or `--kubelet-arg=max-pods`.
    ///   - directory: the base of relative paths; nil to leave them as they are.
    /// - Throws: for a flag that is no setting. A wrong value is kept, like one of a file.
    package mutating func add(flag: String, text: String, directory: String? = nil) throws(InvalidSetting) {
        var setting = Root.schema.setting(flag: flag)
        if setting == nil { setting = try Root.substitute(for: flag, text: text) }
        guard let setting else { return }
        if let problem = setting.problem(withEmpty: text) {
            return self.otherProblems.add("\(setting.shortFlag) \(problem)", at: .flag)
        }
        let isOneItem =
            setting.traits.contains(.oneItemPerFlag) && !text.isEmpty && SettingForm.container(in: text) == nil
        let value = isOneItem ? JSONValue.array([.string(text)]) : setting.flagValue(text, in: directory)
        self.add(value, to: setting, origin: .flag)
    }
}
