/// The value of a string field with fixed values, such as a pod's phase. It keeps any text, and the known values have
/// names. protoc-gen-martlet makes the conforming types.
///
/// `RawRepresentable` would compare and hash by canonical equivalence, so the operations are declared again, by bytes.
@usableFromInline
package protocol OpenEnum: RawRepresentable, Hashable, Sendable, ExpressibleByStringLiteral, CustomStringConvertible,
    CustomDebugStringConvertible
where RawValue == String {
    init(rawValue: String)
}

extension OpenEnum {
    /// The value that an absent field reads as.
    @inlinable package static var unset: Self { Self(rawValue: "") }

    @inlinable package init(stringLiteral value: String) { self.init(rawValue: value) }

    /// True if the field is not set.
    @inlinable package var isEmpty: Bool { self.rawValue.isEmpty }

    @inlinable package var description: String { self.rawValue }
    @inlinable package var debugDescription: String { self.rawValue.debugDescription }

    @inlinable package static func == (left: Self, right: Self) -> Bool { left.rawValue == right.rawValue }
    @inlinable package static func != (left: Self, right: Self) -> Bool { left.rawValue != right.rawValue }

    @inlinable package func hash(into hasher: inout Hasher) { hasher.combine(self.rawValue) }
}
