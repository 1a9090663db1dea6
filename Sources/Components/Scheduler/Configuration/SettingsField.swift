internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// A fault in a scheduler configuration: the field, its value, and what is wrong with that.
package struct SchedulerSettingsError: Error, CustomStringConvertible {
    package let description: String
}

/// A value of a configuration with the path that leads to it. Absent and null are the same.
struct SettingsField {
    typealias Fault = SchedulerSettingsError

    let value: JSONValue?
    let path: String

    init(_ value: JSONValue?, path: String = "") {
        self.value = value == .null ? nil : value
        self.path = path
    }

    subscript(name: String) -> SettingsField {
        SettingsField(self.value?[name], path: self.path.isEmpty ? name : "\(self.path).\(name)")
    }

    func invalid(_ reason: String) -> Fault {
        guard let value else { return Fault(description: "\(self.path): Required value: \(reason)") }
        return Fault(description: "\(self.path): Invalid value: \(value.text): \(reason)")
    }

    /// Throws unless it is absent, or an object of no other fields than these.
    func allow(_ names: [String]) throws(Fault) {
        let keys = try self.read("must be an object") { $0.object?.keys } ?? []
        guard let unknown = keys.first(where: { !names.contains($0) }) else { return }
        let known = names.joined(separator: ", ")
        throw Fault(description: "unknown field \"\(self[unknown].path)\": the fields here are \(known)")
    }

    func string() throws(Fault) -> String? { try self.read("must be a string", \.string) }

    func bool() throws(Fault) -> Bool? { try self.read("must be true or false", \.bool) }

    func integer(in range: ClosedRange<Int>) throws(Fault) -> Int? {
        try self.read("not in valid range [\(range.lowerBound), \(range.upperBound)]") { value in
            value.integer.flatMap { range.contains(Int($0)) ? Int($0) : nil }
        }
    }

    func duration() throws(Fault) -> Duration? {
        try self.read("must be a duration, such as 5s") { value in
            value.string.flatMap(DurationText.decode).map { .nanoseconds($0) }
        }
    }

    func elements() throws(Fault) -> [SettingsField] {
        let values = try self.read("must be a list", \.array) ?? []
        return values.enumerated().map { SettingsField($1, path: "\(self.path)[\($0)]") }
    }

    func strings() throws(Fault) -> [String] { try self.elements().map { field throws(Fault) in try field.name() } }

    /// A string that must be there.
    func name() throws(Fault) -> String {
        guard let name = try self.string(), !name.isEmpty else { throw self.invalid("must not be empty") }
        return name
    }

    /// A value of a type of the API.
    func message<Message: TypedMessage>() throws(Fault) -> Message? {
        do {
            return try self.value.map { try Message(json: $0.encoded) }
        } catch {
            throw self.invalid("\(error)")
        }
    }

    func read<Value>(_ demand: String, _ convert: (JSONValue) -> Value?) throws(Fault) -> Value? {
        guard let value else { return nil }
        guard let converted = convert(value) else { throw self.invalid(demand) }
        return converted
    }
}
