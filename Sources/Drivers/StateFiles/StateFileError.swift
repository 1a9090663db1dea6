/// A `NodeStateFile` that exists, but whose value cannot be used.
package struct StateFileError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The kind of failure.
    package enum Code: Sendable {
        /// The file does not match its checksum, or holds something else.
        case damaged
        /// A later release has written it in a format that this one would misread.
        case laterVersion
    }

    package let code: Code
    package let path: String

    init(_ code: Code, path: String) {
        self.code = code
        self.path = path
    }

    package var description: String {
        switch self.code {
        case .damaged: "\(self.path) is damaged"
        case .laterVersion: "\(self.path) was written by a later version of Martlet"
        }
    }
}
