/// A fatal connection error, or a failed call to the HTTP/2 engine.
package struct HTTP2Error: Error, Hashable, Sendable {
    /// The kinds of failure.
    package enum Code: String, Sendable, CaseIterable {
        /// The peer does not speak HTTP/2.
        case badPreface
        /// The peer is flooding the connection with frames.
        case flooded
        /// The peer broke the protocol beyond repair.
        case protocolViolation
        /// The stream does not exist, or its state does not allow the operation.
        case invalidStream
        /// No more streams can be opened on this connection.
        case exhausted
        /// Out of memory or a misuse of the library.
        case `internal`
    }

    /// The kind.
    package var code: Code
    /// The operation that failed.
    package var message: String

    /// An error.
    package init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }
}

extension HTTP2Error: CustomStringConvertible {
    /// Code and message.
    package var description: String {
        "\(self.code.rawValue): \(self.message)"
    }
}
