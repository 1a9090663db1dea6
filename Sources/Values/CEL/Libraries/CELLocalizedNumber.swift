/// Numbers as the clauses `%f` and `%e` of `format` show them. cel-go 0.22 prints these for the locale `en_US`.
enum CELLocalizedNumber {
    private static let superscripts = Array("⁰¹²³⁴⁵⁶⁷⁸⁹".unicodeScalars)

    /// Formats a number like `1,234.50`.
    static func fixed(_ number: Double, precision: Int) -> String {
        Self.signed(number) { magnitude in
            var text = Array(CELDecimalText.text(magnitude, precision, isScientific: false).utf8)
            let point = text.firstIndex(of: UInt8(ascii: ".")) ?? text.count
            for place in stride(from: point - 3, to: 0, by: -3) { text.insert(UInt8(ascii: ","), at: place) }
            return String(decoding: text, as: UTF8.self)
        }
    }

    /// Formats a number like `1.234500×10⁰³`, always with six decimals, and pads it on the left to `width`.
    static func scientific(_ number: Double, width: Int) -> String {
        let text = Self.signed(number) { magnitude in
            let parts = CELDecimalText.text(magnitude, 6, isScientific: true).utf8.split(separator: UInt8(ascii: "e"))
            let sign = parts[1].first == UInt8(ascii: "-") ? "⁻" : ""
            let digits = parts[1].dropFirst().map { String(Self.superscripts[Int($0 - UInt8(ascii: "0"))]) }
            return "\(String(decoding: parts[0], as: UTF8.self))×10\(sign)\(digits.joined())"
        }
        return String(repeating: " ", count: max(0, width - text.unicodeScalars.count)) + text
    }

    private static func signed(_ number: Double, finite: (Double) -> String) -> String {
        guard !number.isNaN else { return "NaN" }
        return (number < 0 ? "-" : "") + (number.isFinite ? finite(number.magnitude) : "∞")
    }
}
