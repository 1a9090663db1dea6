internal import Core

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
    func cost(_ factor: Double) -> UInt64 { (Double(self.max) * factor).rounded(.up).saturated(to: UInt64.self) }

    static func + (left: CELSizeEstimate, right: CELSizeEstimate) -> CELSizeEstimate {
        CELSizeEstimate(min: left.min.plus(right.min), max: left.max.plus(right.max))
    }

    static func * (left: CELSizeEstimate, right: CELSizeEstimate) -> CELSizeEstimate {
        CELSizeEstimate(min: left.min.times(right.min), max: left.max.times(right.max))
    }
}
