package import Documents

extension SettingsDocument {
    /// A file that is being read.
    package struct Source {
        let path: String
        let directory: String
        let lines: TextMap<Int>
        /// The key below which the file's own keys lie, with its dot.
        let prefix: String

        /// - Parameters:
        ///   - directory: the base of relative paths.
        ///   - yaml: the file's text, for the lines of its keys.
        ///   - section: the section that the file holds; nil for the root.
        package init(path: String, directory: String, yaml: [UInt8] = [], section: String? = nil) {
            self.path = path
            self.directory = directory
            self.lines = (try? YAMLReader.keyLines(yaml)) ?? TextMap()
            self.prefix = section.map { $0 + "." } ?? ""
        }
    }

    /// Adds the keys of a file's top-level map, apart from `apiVersion` and `kind`.
    package mutating func read(_ object: JSONObject, from source: Source) {
        for member in object.members where member.key != "apiVersion" && member.key != "kind" {
            self.read(member.value, at: source.prefix + member.key, from: source)
        }
    }

    private mutating func read(_ value: JSONValue, at key: String, from source: Source) {
        let origin = SettingOrigin.file(source.path, line: source.lines[String(key.trimmingPrefix(source.prefix))])
        if let setting = Root.schema.byKey[key] {
            return self.read(setting.fileValue(value, in: source.directory), of: setting, origin: origin)
        }
        guard Root.schema.sections.contains(key) else {
            // A component's own file can be pasted into its section.
            if key.hasSuffix(".apiVersion") || key.hasSuffix(".kind") { return }
            return self.unknown.append((key, value, origin))
        }
        switch value {
        case .object(let object):
            for member in object.members { self.read(member.value, at: "\(key).\(member.key)", from: source) }
        case .null:
            for setting in Root.schema.settings where setting.isAt(key) { self.set(setting, to: .null, origin: origin) }
        default:
            self.otherProblems.add("\(origin.place ?? ""): \(key) \(value.text.prefix(200)) is not a map", at: origin)
        }
    }

    private mutating func read(_ value: JSONValue, of setting: SettingDescriptor, origin: SettingOrigin) {
        let subject = DocumentSetting(descriptor: setting, entry: SettingEntry(value: value, origin: origin))
        var value = value
        var target: SettingDescriptor? = setting
        if setting.traits.contains(.standaloneOnly), !Root.isStandalone {
            guard !value.isNull, value.object?.members.isEmpty != true else { return }
            let text = setting.form.text(of: value)
            do throws(InvalidSetting) {
                target = try Root.substitute(for: setting.flag, text: text)
            } catch {
                return self.otherProblems.add(subject.problem("\(error.reason)"), at: origin)
            }
            value = target?.form.value(of: text) ?? value
        }
        guard let target else { return }
        let other = self.entries[target]
        self.add(value, to: target, origin: origin)
        guard let other, !other.value.isNull, !target.traits.contains(.repeatable),
            other.value != self.value(of: target)
        else { return }
        let reason: SettingPhrase =
            "contradicts \(other.origin.place ?? ""), which has \(target.form.text(of: other.value))"
        self.otherProblems.add(subject.problem(reason), at: origin)
    }

    /// Sets a value, or adds its items to those that a repeatable setting has.
    package mutating func add(_ value: JSONValue, to setting: SettingDescriptor, origin: SettingOrigin) {
        var value = value
        switch (self.entries[setting]?.value, value) {
        case _ where !setting.traits.contains(.repeatable): break
        case (.array(let former)?, .array(let added)):
            let normal = (try? setting.normalize(value))?.array ?? added
            value = .array(former + normal.filter { !former.contains($0) })
        case (.object(var former)?, .object(let added)):
            for member in added.members { former[member.key] = member.value }
            value = .object(former)
        // A later value must not hide a mistake in an earlier one.
        case (.some, _) where self.entries[setting]?.validationError != nil: return
        default: break
        }
        self.set(setting, to: value, origin: origin)
    }
}
