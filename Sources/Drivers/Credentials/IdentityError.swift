/// An error with keys, certificates, tokens or kubeconfig files.
///
/// Secrets never appear in `message`: it names the operation and the object only.
package struct IdentityError: Error, Sendable, CustomStringConvertible {
    /// The kind of failure, for callers that branch on it.
    package enum Code: String, Sendable, CaseIterable {
        case invalidCertificate
        case invalidKey
        case invalidName
        case invalidKubeconfig
        case invalidToken
        case expired
        case wrongAudience
        case file
    }

    /// The kind of failure.
    package var code: Code
    /// The operation and the object, in lower case.
    package var message: String
    /// The underlying error, if any.
    package var cause: (any Error)?

    /// Makes an error of the given kind.
    package init(_ code: Code, _ message: String, cause: (any Error)? = nil) {
        self.code = code
        self.message = message
        self.cause = cause
    }

    package var description: String {
        guard let cause = self.cause else { return self.message }
        let isMalformed = cause is any MalformedDataError
        return "\(self.message): \(isMalformed ? "the data are truncated or malformed" : "\(cause)")"
    }
}

/// A parser's error that describes itself by type names and places in source files, which would not help a user.
package protocol MalformedDataError: Error {}
