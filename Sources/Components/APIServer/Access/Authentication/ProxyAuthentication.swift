/// The trusted front proxy (`--requestheader-*`), which authenticates users and identifies them in headers.
package struct ProxyAuthentication: Hashable, Sendable {
    /// CA bundle for the front proxy's client certificate (PEM).
    package var caPEM: String
    /// The common names that the proxy's certificate may bear; empty: any.
    package var allowedNames: Set<String> = []
    /// The headers that carry the username; the first one present is used.
    package var usernameHeaders = ["X-Remote-User"]
    /// Headers of the user's uid.
    package var uidHeaders: [String] = []
    /// The headers that carry the user's groups; all of them are used.
    package var groupHeaders = ["X-Remote-Group"]
    /// Header prefixes of the user's extra attributes.
    package var extraHeaderPrefixes = ["X-Remote-Extra-"]

    /// Creates the settings for a proxy whose client certificate is signed by this CA.
    package init(caPEM: String) {
        self.caPEM = caPEM
    }
}
