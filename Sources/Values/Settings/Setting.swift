package import Documents
internal import Synchronization

/// Declares a setting: a property of a `SettingsSection` that users can set in a file or with a flag.
///
///     @Setting("The nodes' port for plain HTTP.", rule: .port) var httpPort = 80
///
/// In the section `ingress`, that gives the key `ingress.httpPort`, the flag `--ingress-http-port`, and their entries
/// in the help, the reference page and the JSON schema. `$httpPort` tells whether and where the user has set it.
@propertyWrapper
package struct Setting<Value: SettingValue>: Sendable {
    private struct State {
        var value: Value
        var descriptor: SettingDescriptor?
        var entry: SettingEntry?
    }

    /// Reflection only reads properties, so decoding writes through this reference. It does so just once, to a new
    /// section, and an assignment makes a new cell, so sections are values all the same. State: `Mutex`.
    private final class Cell: Sendable {
        let declaration: SettingDeclaration
        let rule: SettingRule<Value.Plain>?
        let state: Mutex<State>

        init(_ declaration: SettingDeclaration, rule: SettingRule<Value.Plain>?, state: State) {
            self.declaration = declaration
            self.rule = rule
            self.state = Mutex(state)
        }
    }

    private var cell: Cell

    /// Declares a setting with a default. `SettingDeclaration` explains the parameters.
    package init(
        wrappedValue: Value,
        _ help: String,
        key: String? = nil,
        flag: SettingFlag = .derived,
        scope: SettingScope? = nil,
        traits: SettingTraits = [],
        rule: SettingRule<Value.Plain>? = nil
    ) {
        let declaration = SettingDeclaration(help: help, key: key, flag: flag, scope: scope, traits: traits)
        self.cell = Cell(declaration, rule: rule, state: State(value: wrappedValue))
    }

    /// Declares a setting that has no value unless it is set.
    package init(
        _ help: String,
        flag: SettingFlag = .derived,
        scope: SettingScope? = nil,
        traits: SettingTraits = [],
        rule: SettingRule<Value.Plain>? = nil
    ) where Value: ExpressibleByNilLiteral {
        self.init(wrappedValue: nil, help, flag: flag, scope: scope, traits: traits, rule: rule)
    }

    /// The value. One that is assigned counts as given by a flag.
    package var wrappedValue: Value {
        get { self.cell.state.withLock { $0.value } }
        set {
            var state = self.cell.state.withLock { $0 }
            state.value = newValue
            state.entry = newValue.plain.map { SettingEntry(value: $0.json, origin: .flag) }
            self.cell = Cell(self.cell.declaration, rule: self.cell.rule, state: state)
        }
    }

    /// The setting itself, for messages and for `SettingsDocument`'s subscript.
    package var projectedValue: Self { self }
}

extension Setting: AnySetting {
    package var descriptor: SettingDescriptor {
        let descriptor = self.cell.state.withLock { $0.descriptor }
        guard let descriptor else { preconditionFailure("a section comes from `defaults` or from a document") }
        return descriptor
    }

    package var entry: SettingEntry? { self.cell.state.withLock { $0.entry } }
}

/// A `Setting` as reflection finds it in a new section.
protocol ReflectedSetting: AnySetting {
    func makeDescriptor(at place: SettingPlace) -> SettingDescriptor
    func load(_ entry: SettingEntry?, as descriptor: SettingDescriptor)
}

extension Setting: ReflectedSetting {
    func makeDescriptor(at place: SettingPlace) -> SettingDescriptor {
        let rule = self.cell.rule
        let isPath = self.cell.declaration.traits.contains(.path)
        return SettingDescriptor(
            self.cell.declaration,
            at: place,
            form: Value.form,
            default: self.wrappedValue.json,
            limits: rule?.limits ?? JSONObject()
        ) { json throws(InvalidSetting) in
            let value = try Value.Plain(json: json)
            if isPath, json.string?.hasPrefix("~") == true {
                throw InvalidSetting("begins with ~, which only a shell expands: write the whole path")
            }
            if let reason = rule?.validate(value) { throw InvalidSetting(reason) }
            return (rule?.normalize(value) ?? value).json
        }
    }

    func load(_ entry: SettingEntry?, as descriptor: SettingDescriptor) {
        let value = entry.flatMap { $0.validationError == nil ? try? Value(json: $0.value) : nil }
        self.cell.state.withLock { $0 = State(value: value ?? $0.value, descriptor: descriptor, entry: entry) }
    }
}

/// A `Setting` of any type.
package protocol AnySetting: Sendable {
    /// The setting's key, flag and description.
    var descriptor: SettingDescriptor { get }
    /// The value as it was set, and where; nil if the setting has its default.
    var entry: SettingEntry? { get }
}

extension AnySetting {
    /// True if the setting was set, even to its default.
    package var isSet: Bool { self.entry != nil }

    /// True if the setting has another value than its default.
    package var isChanged: Bool { self.json != self.descriptor.defaultValue }

    /// The value as a document has it.
    package var json: JSONValue { self.entry?.value ?? self.descriptor.defaultValue }

    /// The flag by which messages name the setting.
    package var flag: String { self.descriptor.shortFlag }
}
