extension IntStr.IntOrString {
    /// The value of `type` for a string.
    private static let stringType: Int64 = 1

    /// Creates an integer value.
    public init(_ number: Int32) {
        self.init()
        self.intVal = number
    }

    /// Creates a string value, even if the text looks like a number.
    public init(_ text: String) {
        self.init()
        self.type = Self.stringType
        self.strVal = text
    }

    /// True if the value is a string.
    public var isString: Bool { self.type == Self.stringType }

    /// The integer, or the string parsed as one; 0 if the string is not a number.
    public var intValue: Int32 { self.isString ? Int32(self.strVal) ?? 0 : self.intVal }

    /// The percentage in a string such as `25%`; nil for any other value.
    public var percent: Int? {
        guard self.isString, self.strVal.hasSuffix("%") else { return nil }
        return Int(self.strVal.dropLast())
    }

    /// The number itself, or the percentage of `total`; nil for texts that are neither.
    ///
    /// The result saturates at the range of `Int32`, like every count in the API, so it is safe to add and subtract.
    public func scaled(of total: Int, roundUp: Bool) -> Int? {
        guard self.isString else { return Int(self.intVal) }
        guard let percent = self.percent else { return nil }
        let (quotient, remainder) = percent.times(total).quotientAndRemainder(dividingBy: 100)
        return Int(Int32(clamping: quotient + (roundUp && remainder > 0 ? 1 : 0)))
    }
}

extension IntStr.IntOrString: CustomStringConvertible {
    public var description: String { self.isString ? self.strVal : "\(self.intVal)" }
}

extension IntStr.IntOrString: ExpressibleByIntegerLiteral, ExpressibleByStringLiteral {
    public init(integerLiteral number: Int32) { self.init(number) }
    public init(stringLiteral text: String) { self.init(text) }
}
