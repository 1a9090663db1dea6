internal import Documents

/// The reading of what a user has written. Null stands for the default, which an empty value usually asks for.
extension SettingDescriptor {
    /// Returns the value for one of a file, with a relative path resolved.
    func fileValue(_ value: JSONValue, in directory: String) -> JSONValue {
        let value = value.array.map { JSONValue.array($0.filter { $0 != .string("") }) } ?? value
        let isZero = value == .integer(0) || value.string.flatMap(DurationText.decode) == 0
        if isZero, self.traits.contains(.zeroIsDefault) { return .null }
        return self.meaning(of: value, isFromFlag: false, in: directory)
    }

    /// Returns the value for the text of a flag, with a relative path resolved unless `directory` is nil.
    func flagValue(_ text: String, in directory: String? = nil) -> JSONValue {
        let value = self.form.value(of: text)
        return text.isEmpty || value.string != nil ? self.meaning(of: value, isFromFlag: true, in: directory) : value
    }

    /// Returns the problem with a flag's text that an unset variable in a script has probably left empty.
    func problem(withEmpty text: String) -> String? {
        guard self.traits.contains(.neverEmpty) else { return nil }
        if text.isEmpty { return "is empty; \(ChosenCluster.unsetCommand()) goes back to a default" }
        if case .list = self.form, ",\(text),".contains(",,") { return "\(text) has an empty item" }
        return nil
    }

    private func meaning(of value: JSONValue, isFromFlag: Bool, in directory: String?) -> JSONValue {
        let isEmpty = value == .string("") || value == .array([]) || value.object?.members.isEmpty == true
        if isEmpty { return self.takesAsValue(empty: value, isFromFlag: isFromFlag) ? value : .null }
        // A node is started again from other directories. A path with a tilde stays as it is, and is refused.
        guard let directory, self.traits.contains(.path), let path = value.string, path != "-",
            !path.hasPrefix("/"), !path.hasPrefix("~")
        else { return value }
        return .string("\(directory == "/" ? "" : directory)/\(path)")
    }

    /// Kubernetes' components take more empty values than Martlet's own settings: `evictionHard: {}` and
    /// `--eviction-hard=` both switch evictions off.
    private func takesAsValue(empty value: JSONValue, isFromFlag: Bool) -> Bool {
        guard !self.traits.contains(.mayBeEmpty) else { return true }
        guard self.isOfComponent, !self.traits.contains(.path) else { return false }
        guard isFromFlag else { return value.object != nil }
        if case .text = self.form { return true }
        return value.string == nil
    }
}
