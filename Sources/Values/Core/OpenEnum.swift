/// The value of a string field with fixed values, such as a pod's phase. It keeps any text, and the known values have
/// names. protoc-gen-martlet makes the conforming types.
///
/// `RawRepresentable` would compare and hash by canonical equivalence, so the operations are declared again, by bytes.
public protocol OpenEnum: RawRepresentable, Hashable, Sendable, Codable, ExpressibleByStringLiteral,
    CustomStringConvertible,
    CustomDebugStringConvertible
where RawValue == String {
    /// The text of the value.
    var rawValue: String { get }
    /// Creates a value from any text, also one that has no name in this version.
    init(rawValue: String)
}

extension OpenEnum {
    /// The value that an absent field reads as.
    @inlinable public static var unset: Self { Self(rawValue: "") }

    /// Creates a value from its text.
    @inlinable public init(stringLiteral value: String) { self.init(rawValue: value) }

    /// True if the field is not set.
    @inlinable public var isEmpty: Bool { self.rawValue.isEmpty }

    @inlinable public var description: String { self.rawValue }
    @inlinable public var debugDescription: String { self.rawValue.debugDescription }

    @inlinable public static func == (left: Self, right: Self) -> Bool { left.rawValue == right.rawValue }
    @inlinable public static func != (left: Self, right: Self) -> Bool { left.rawValue != right.rawValue }

    @inlinable public func hash(into hasher: inout Hasher) { hasher.combine(self.rawValue) }
}
