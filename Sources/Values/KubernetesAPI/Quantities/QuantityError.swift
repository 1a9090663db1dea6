/// An error from parsing a quantity.
public struct QuantityError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The malformed part of a quantity.
    package enum Code: Hashable, Sendable {
        case wrongFormat, wrongNumber, wrongSuffix
    }

    /// The malformed part of the quantity.
    package var code: Code

    /// Makes the error of a code.
    package init(_ code: Code) {
        self.code = code
    }

    /// Kubernetes' own texts.
    public var description: String {
        switch self.code {
        case .wrongFormat:
            #"quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"#
        case .wrongNumber: "unable to parse numeric part of quantity"
        case .wrongSuffix: "unable to parse quantity's suffix"
        }
    }
}
