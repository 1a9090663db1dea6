extension Quantity {
    private static let decimalSuffixes = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"]
    private static let binarySuffixes = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"]
    /// The number of significant digits that are kept, which is more than any real quantity has.
    private static let digitsMax = 28

    /// Parses a quantity as written in manifests. As in Kubernetes, a value above 2^63 - 1 is capped there.
    /// - Throws: ``QuantityError`` if the text is not a number with an optional suffix, such as `1.5Gi` or `1e3`.
    public init(_ text: String) throws(QuantityError) {
        if let usual = Self.usual(text) {
            self = usual
            return
        }
        let unsigned = text.hasPrefix("-") || text.hasPrefix("+") ? text.utf8.dropFirst() : text.utf8[...]
        let whole = unsigned.prefix(while: NameRules.isDigit)
        var rest = unsigned[whole.endIndex...]
        var fraction = rest.prefix(0)
        if rest.first == UInt8(ascii: ".") {
            fraction = rest.dropFirst().prefix(while: NameRules.isDigit)
            rest = rest[fraction.endIndex...]
        }
        guard !whole.isEmpty || !fraction.isEmpty else { throw QuantityError(.wrongFormat) }
        let (multiplier, exponent, format) = try Self.scale(of: String(Substring(rest)))
        let significant = (Array(whole) + Array(fraction)).drop { $0 == UInt8(ascii: "0") }
        // Further digits are either too small to matter or make the value exceed the cap anyway.
        let kept = significant.prefix(Self.digitsMax)
        let dropped = significant.count - kept.count
        let digits = kept.reduce(Int128(0)) { $0 * 10 + Int128($1 - UInt8(ascii: "0")) }
        var amount = Quantity(mantissa: digits, exponent: exponent - fraction.count + dropped, format: format)
        let (product, overflow) = amount.mantissa.multipliedReportingOverflow(by: multiplier)
        amount = Quantity(mantissa: overflow ? .max : product, exponent: amount.exponent, format: format)
        if amount.value == .max { amount = Quantity(.max, format: format) }
        self = text.hasPrefix("-") ? -amount : amount
    }

    /// Parses what nearly all quantities are: a few digits with a small suffix, which can exceed no limit.
    private static func usual(_ text: String) -> Quantity? {
        var text = text
        return text.withUTF8 { bytes in
            let digits = bytes.prefix(while: NameRules.isDigit)
            guard (1...9).contains(digits.count), bytes.count <= digits.count + 2 else { return nil }
            let number = digits.reduce(Int64(0)) { $0 * 10 + Int64($1 - UInt8(ascii: "0")) }
            switch String(decoding: UnsafeBufferPointer(rebasing: bytes[digits.count...]), as: UTF8.self) {
            case "": return Quantity(number)
            case "m": return Quantity(milli: number)
            case "Mi": return Quantity(number << 20, format: .binarySI)
            case "Gi": return Quantity(number << 30, format: .binarySI)
            default: return nil
            }
        }
    }

    /// A suffix's multiplier: a power of two and a power of ten.
    private static func scale(of suffix: String) throws(QuantityError) -> (Int128, Int, Format) {
        if let index = Self.binarySuffixes.dropFirst().firstIndex(of: suffix) {
            return (Int128(1) << (10 * index), 0, .binarySI)
        }
        if let index = Self.decimalSuffixes.firstIndex(of: suffix) { return (1, (index - 3) * 3, .decimalSI) }
        guard let first = suffix.first, first == "e" || first == "E" else {
            throw QuantityError(Self.hasSuffixCharacters(suffix) ? .wrongSuffix : .wrongFormat)
        }
        guard let exponent = Int(suffix.dropFirst()), exponent.magnitude <= 1000 else {
            throw QuantityError(.wrongSuffix)
        }
        return (1, min(exponent, 30), .decimalExponent)
    }

    private static func hasSuffixCharacters(_ suffix: String) -> Bool {
        suffix.drop { "eEinumkKMGTP".contains($0) }.allSatisfy { "+-0123456789".contains($0) }
    }
}

extension Quantity: CustomStringConvertible {
    /// The canonical form: no fraction, the greatest suffix that keeps the number whole.
    public var description: String {
        if self.isZero { return "0" }
        if self.format == .binarySI, let binary = self.binaryForm { return binary }
        var mantissa = self.mantissa
        var exponent = self.exponent
        while exponent % 3 != 0 {
            mantissa *= 10
            exponent -= 1
        }
        if self.format == .decimalExponent {
            return exponent == 0 ? "\(mantissa)" : "\(mantissa)e\(exponent)"
        }
        while exponent > 18 {
            let (product, overflow) = mantissa.multipliedReportingOverflow(by: 1000)
            guard !overflow else { break }
            mantissa = product
            exponent -= 3
        }
        let index = exponent / 3 + 3
        guard Self.decimalSuffixes.indices.contains(index) else { return "\(mantissa)e\(exponent)" }
        return (Int64(exactly: mantissa)?.description ?? mantissa.description) + Self.decimalSuffixes[index]
    }

    /// The text with a binary suffix; nil for values below 1024 and for fractions, which such suffixes cannot express.
    private var binaryForm: String? {
        guard self.exponent >= 0 else { return nil }
        var value = self.value
        guard value.magnitude >= 1024 else { return nil }
        var index = 0
        while value % 1024 == 0, index + 1 < Self.binarySuffixes.count {
            value /= 1024
            index += 1
        }
        return "\(value)\(Self.binarySuffixes[index])"
    }
}

extension Resource.Quantity {
    /// Creates the API message for a quantity, which holds it as text.
    public init(_ quantity: Quantity) {
        self.init()
        self.string = quantity.description
    }

    /// The parsed quantity; zero if the text is invalid, which validation rejects.
    public var amount: Quantity { (try? Quantity(self.string)) ?? .zero }
}

extension Resource.Quantity: ExpressibleByStringLiteral, CustomStringConvertible {
    /// Creates a quantity such as `"500m"` or `"2Gi"`. An invalid text is kept, and the API server refuses it.
    public init(stringLiteral text: String) {
        self.init(string: (try? KubernetesAPI.Quantity(text).description) ?? text)
    }

    public var description: String { self.string.isEmpty ? "0" : self.string }
}
