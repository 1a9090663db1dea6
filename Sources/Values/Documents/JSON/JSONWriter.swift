/// Writes compact JSON as Go's encoding/json does, HTML characters escaped.
///
/// The `raw` functions are inlinable, because the codecs of KubernetesAPI call them for every comma and brace.
@usableFromInline package struct JSONWriter {
    @usableFromInline package internal(set) var bytes: [UInt8] = []

    package init(reserving capacity: Int = 0) {
        self.bytes.reserveCapacity(capacity)
    }

    @inlinable package mutating func raw(_ text: StaticString) {
        guard text.utf8CodeUnitCount != 1 else { return self.bytes.append(text.utf8Start.pointee) }
        self.bytes.append(contentsOf: UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount))
    }

    @inlinable package mutating func raw(_ bytes: [UInt8]) {
        self.bytes.append(contentsOf: bytes)
    }

    @inlinable package mutating func raw(_ text: some StringProtocol) {
        self.bytes.append(contentsOf: text.utf8)
    }

    /// - Parameter isSorted: whether the members of all objects are written by name, as Go writes maps, rather than in
    ///   their order.
    package mutating func value(_ value: JSONValue, isSorted: Bool = false) {
        switch value {
        case .null: self.raw("null" as StaticString)
        case .bool(let bool): self.raw(bool ? "true" : "false" as StaticString)
        case .integer(let integer): self.raw(String(integer))
        case .double(let double): self.number(double)
        case .string(let string): self.string(string)
        case .array(let elements):
            self.raw("[" as StaticString)
            for (index, element) in elements.enumerated() {
                if index > 0 { self.raw("," as StaticString) }
                self.value(element, isSorted: isSorted)
            }
            self.raw("]" as StaticString)
        case .object(let object):
            self.raw("{" as StaticString)
            for (index, member) in (isSorted ? object.membersByName : object.members).enumerated() {
                if index > 0 { self.raw("," as StaticString) }
                self.string(member.key)
                self.raw(":" as StaticString)
                self.value(member.value, isSorted: isSorted)
            }
            self.raw("}" as StaticString)
        }
    }

    package mutating func string(_ text: String) {
        self.bytes.appendJSON(text: text)
    }

    package mutating func string(utf8: UnsafeBufferPointer<UInt8>) {
        self.bytes.appendJSON(utf8: utf8)
    }

    /// A number in Go's form: plain between 1e-6 and 1e21, with a two-digit exponent beyond.
    package mutating func number(_ double: Double) {
        guard double.isFinite else { return self.raw("null" as StaticString) }
        if double == double.rounded(), abs(double) < 1e15 { return self.raw(String(Int64(double))) }
        let magnitude = abs(double)
        let text = double.description
        guard let mark = text.firstIndex(of: "e") else { return self.raw(text) }
        let mantissa = text[..<mark]
        let exponent = Int(text[text.index(after: mark)...]) ?? 0
        if magnitude >= 1e-6 && magnitude < 1e21 {
            return self.raw(Self.plain(String(mantissa), exponent: exponent))
        }
        let digits = mantissa.hasSuffix(".0") ? String(mantissa.dropLast(2)) : String(mantissa)
        let sign = exponent < 0 ? "-" : "+"
        let size = String(abs(exponent))
        self.raw(digits + "e" + sign + (size.count < 2 && exponent > 0 ? "0" + size : size))
    }

    /// "1.25", 17 → "125000000000000000"; "1.5", -5 → "0.000015".
    private static func plain(_ mantissa: String, exponent: Int) -> String {
        let negative = mantissa.hasPrefix("-")
        let parts = mantissa.drop { $0 == "-" }.split(separator: ".")
        var whole = String(parts.first ?? "0")
        var fraction = parts.count > 1 && parts[1] != "0" ? String(parts[1]) : ""
        if exponent >= 0 {
            let moved = fraction.prefix(exponent)
            whole += moved + String(repeating: "0", count: exponent - moved.count)
            fraction = String(fraction.dropFirst(exponent))
        } else {
            fraction = String(repeating: "0", count: -exponent - 1) + whole + fraction
            whole = "0"
        }
        return (negative ? "-" : "") + whole + (fraction.isEmpty ? "" : "." + fraction)
    }
}

extension JSONValue {
    /// The value as compact JSON text.
    package var encoded: [UInt8] {
        var writer = JSONWriter(reserving: 56)
        writer.value(self)
        return writer.bytes
    }

    /// The value as compact JSON text, the members of all objects by name, as Go writes maps.
    package var encodedByName: [UInt8] {
        var writer = JSONWriter(reserving: 56)
        writer.value(self, isSorted: true)
        return writer.bytes
    }
}

extension JSONValue {
    /// The value as compact JSON text.
    public var text: String { String(decoding: self.encoded, as: UTF8.self) }
}
