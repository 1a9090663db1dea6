package import Core
package import Documents

/// A type that a setting can have.
package protocol SettingValue: Sendable {
    /// The type without `Optional` around it.
    associatedtype Plain: SettingValue = Self

    /// The shape of its values.
    static var form: SettingForm { get }

    /// Decodes a value of a document.
    init(json: JSONValue) throws(InvalidSetting)

    /// The value in its normal spelling.
    var json: JSONValue { get }
    /// The value itself; nil for an optional that has none.
    var plain: Plain? { get }
}

extension SettingValue where Plain == Self {
    package var plain: Self? { self }
}

extension SettingValue {
    /// Decodes the text of a flag.
    package init(flagText: String) throws(InvalidSetting) { try self.init(json: Self.form.value(of: flagText)) }

    /// The value as the text of a flag.
    package var flagText: String { Self.form.text(of: self.json) }

    /// Returns the value, or throws the error for one that is not of this type's form.
    package static func required<Value>(_ value: Value?) throws(InvalidSetting) -> Value {
        guard let value else { throw InvalidSetting("is not \(Self.form.summary)") }
        return value
    }
}

/// The reason why a setting cannot have a value.
package struct InvalidSetting: Error, Sendable {
    /// The end of a sentence that begins with the setting and its value, such as "is not an integer".
    package var reason: String
    /// The part of the value that is meant, if it is not the whole.
    package var item: String?

    /// Creates the error.
    package init(_ reason: String, item: String? = nil) {
        self.reason = reason
        self.item = item
    }
}

extension SettingValue where Self: RawRepresentable<String> & CaseIterable {
    package static var form: SettingForm { .choice(Self.allCases.map(\.rawValue)) }

    package init(json: JSONValue) throws(InvalidSetting) {
        self = try Self.required(Self.allCases.first { $0.rawValue == json.string })
    }

    package var json: JSONValue { .string(self.rawValue) }
}

extension SettingValue where Self: FixedWidthInteger {
    package static var form: SettingForm { .integer }

    package init(json: JSONValue) throws(InvalidSetting) {
        guard let number = Self(exactly: try Self.required(json.integer)) else {
            throw InvalidSetting("is not from \(Self.min) to \(Self.max)")
        }
        self = number
    }

    package var json: JSONValue { .integer(Int64(clamping: self)) }
}

extension Int: SettingValue {}
extension Int64: SettingValue {}
extension UInt16: SettingValue {}

extension Bool: SettingValue {
    package static var form: SettingForm { .boolean }

    package init(json: JSONValue) throws(InvalidSetting) { self = try Self.required(json.bool) }

    package var json: JSONValue { .bool(self) }
}

extension Double: SettingValue {
    package static var form: SettingForm { .number }

    package init(json: JSONValue) throws(InvalidSetting) {
        if case .double(let number) = json { self = number } else { self = Double(try Self.required(json.integer)) }
    }

    package var json: JSONValue { .double(self) }
}

extension String: SettingValue {
    package static var form: SettingForm { .text("a string") }

    package init(json: JSONValue) throws(InvalidSetting) {
        guard let text = json.string else { throw InvalidSetting("is not a string: put it in quotes") }
        self = text
    }

    package var json: JSONValue { .string(self) }
}

extension Duration: SettingValue {
    package static var form: SettingForm { .text("a duration such as 1m30s") }

    package init(json: JSONValue) throws(InvalidSetting) {
        let nanoseconds = try Self.required(json.string.flatMap(DurationText.decode))
        guard nanoseconds >= 0 else { throw InvalidSetting("must not be negative") }
        self = .nanoseconds(nanoseconds)
    }

    package var json: JSONValue { .string(DurationText.encode(nanoseconds: self.nanoseconds)) }
}

extension IPAddress: SettingValue {
    package static var form: SettingForm { .text("an IP address") }

    package init(json: JSONValue) throws(InvalidSetting) {
        let address = json.string.flatMap { IPAddress(keepingMapped: $0) }
        self = try Self.required(address?.isMapped == true ? nil : address)
    }

    package var json: JSONValue { .string(self.description) }
}

extension CIDR: SettingValue {
    package static var form: SettingForm { .text("a CIDR such as 192.0.2.0/24") }

    package init(json: JSONValue) throws(InvalidSetting) {
        let range = json.string.flatMap { CIDR($0) }
        self = try Self.required(range?.address.isMapped == true ? nil : range)
    }

    package var json: JSONValue { .string(self.description) }
}

extension Optional: SettingValue where Wrapped: SettingValue {
    package static var form: SettingForm { Wrapped.form }

    package init(json: JSONValue) throws(InvalidSetting) { self = json.isNull ? nil : try Wrapped(json: json) }

    package var json: JSONValue { self.map(\.json) ?? JSONValue.null }
    package var plain: Wrapped? { self }
}

extension Array: SettingValue where Element: SettingValue {
    package static var form: SettingForm { .list(Element.form) }

    package init(json: JSONValue) throws(InvalidSetting) {
        self = try Self.required(json.array).map { item throws(InvalidSetting) in
            do throws(InvalidSetting) {
                return try Element(json: item)
            } catch {
                throw InvalidSetting(error.reason, item: Element.form.text(of: item))
            }
        }
    }

    package var json: JSONValue { .array(self.map(\.json)) }
}

extension Set: SettingValue where Element: SettingValue {
    package static var form: SettingForm { .list(Element.form) }

    package init(json: JSONValue) throws(InvalidSetting) { self.init(try [Element](json: json)) }

    package var json: JSONValue { self.sorted { $0.flagText < $1.flagText }.json }
}

extension Dictionary: SettingValue where Key == String, Value: SettingValue {
    package static var form: SettingForm { .map(Value.form, separator: "=") }

    package init(json: JSONValue) throws(InvalidSetting) {
        guard let object = json.object else { throw InvalidSetting("is not a map, as in key=value") }
        self.init()
        for member in object.members {
            do throws(InvalidSetting) {
                // YAML makes a number of a quantity or a label such as 1000.
                let fromNumber = member.value.integer.map { Value.form.value(of: "\($0)") }
                self[member.key] = try Value(json: fromNumber ?? member.value)
            } catch {
                let reason = Value.form.quotingMistake(in: member.value)?.reason ?? error.reason
                throw InvalidSetting(reason, item: "\(member.key)=\(Value.form.text(of: member.value))")
            }
        }
    }

    package var json: JSONValue { .object(JSONObject(byKey: self.mapValues(\.json))) }
}
