/// The ID of a stream within a connection. It is odd if the client opened the stream, and is never reused.
package struct HTTP2StreamID: RawRepresentable, Hashable, Comparable, Sendable {
    /// The number on the wire.
    package var rawValue: Int32

    /// Creates an ID from its number.
    package init(rawValue: Int32) {
        self.rawValue = rawValue
    }

    package static func < (left: HTTP2StreamID, right: HTTP2StreamID) -> Bool {
        left.rawValue < right.rawValue
    }
}
