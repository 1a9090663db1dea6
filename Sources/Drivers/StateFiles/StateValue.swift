internal import FoundationEssentials

/// A value that a `NodeStateFile` holds. A `Codable` type needs only a `version`, and is stored as JSON.
package protocol StateValue: Sendable {
    /// The version of the format. Raise it only for a change that earlier programs would misread, since they refuse a
    /// file with a higher one.
    static var version: Int { get }

    /// Reads the bytes that `encoded()` has returned, in this or an earlier version.
    init(decoding bytes: [UInt8]) throws
    /// Returns the bytes to store.
    func encoded() throws -> [UInt8]
}

extension StateValue where Self: Codable {
    package init(decoding bytes: [UInt8]) throws {
        self = try JSONDecoder().decode(Self.self, from: Data(bytes))
    }

    package func encoded() throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try Array(encoder.encode(self)) + [UInt8(ascii: "\n")]
    }
}

/// A value of which a `NodeStateFile` holds a list or a table. One whose version must be raised needs a `StateValue`.
package protocol StateEntry: Codable, Sendable {}

extension Array: StateValue where Element: StateEntry {
    package static var version: Int { 1 }
}

extension Dictionary: StateValue where Key == String, Value: StateEntry {
    package static var version: Int { 1 }
}

/// A text is stored as it is.
extension String: StateValue, StateEntry {
    package static var version: Int { 1 }

    package init(decoding bytes: [UInt8]) { self.init(decoding: bytes, as: UTF8.self) }

    package func encoded() -> [UInt8] { Array(self.utf8) }
}
