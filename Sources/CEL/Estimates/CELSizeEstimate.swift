/// The estimated size range of a value.
struct CELSizeEstimate: Hashable {
    var min: UInt64
    var max: UInt64

    static let unknown = CELSizeEstimate(min: 0, max: .max)

    static func exactly(_ size: UInt64) -> CELSizeEstimate { CELSizeEstimate(min: size, max: size) }

    func union(_ other: CELSizeEstimate) -> CELSizeEstimate {
        CELSizeEstimate(min: Swift.min(self.min, other.min), max: Swift.max(self.max, other.max))
    }

    /// The maximum cost of traversing the value.
    /// - Parameter factor: the cost of one of its units.
    func cost(_ factor: Double) -> UInt64 { UInt64(clampingUp: Double(self.max) * factor) }

    static func + (left: CELSizeEstimate, right: CELSizeEstimate) -> CELSizeEstimate {
        CELSizeEstimate(min: left.min.plus(right.min), max: left.max.plus(right.max))
    }

    static func * (left: CELSizeEstimate, right: CELSizeEstimate) -> CELSizeEstimate {
        CELSizeEstimate(min: left.min.times(right.min), max: left.max.times(right.max))
    }
}

extension UInt64 {
    /// The sum, or the greatest number where it is too large.
    package func plus(_ other: UInt64) -> UInt64 {
        let (sum, isOver) = self.addingReportingOverflow(other)
        return isOver ? .max : sum
    }

    /// The product, or the greatest number where it is too large.
    package func times(_ other: UInt64) -> UInt64 {
        let (product, isOver) = self.multipliedReportingOverflow(by: other)
        return isOver ? .max : product
    }

    /// The number rounded up, or the greatest one where it is too large.
    init(clampingUp number: Double) {
        let whole = number.rounded(.up)
        self = whole >= 0x1p64 ? .max : Self(whole)
    }
}
