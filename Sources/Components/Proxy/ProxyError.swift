/// An error from programming the node's rules.
package struct ProxyError: Error, Sendable, CustomStringConvertible {
    /// The kind of failure.
    package enum Code: String, Sendable, CaseIterable {
        /// A program did not end in time.
        case programFailed
        /// A kernel setting could not be made.
        case settingFailed
        /// The pods of another node cannot be reached.
        case noRoute
        /// The NetworkPolicies are not in the kernel.
        case notEnforced
    }

    /// The kind of failure.
    package var code: Code
    /// The operation and the object, in lower case.
    package var message: String

    init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    package var description: String {
        self.message
    }
}
