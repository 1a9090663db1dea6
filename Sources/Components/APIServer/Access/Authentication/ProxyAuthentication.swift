/// The trusted front proxy (`--requestheader-*`), which authenticates users and identifies them in headers.
package struct ProxyAuthentication: Hashable, Sendable {
    /// CA bundle for the front proxy's client certificate (PEM).
    package var authorityPEM: String
    /// The common names that the proxy's certificate may bear; empty: any.
    package var allowedNames: Set<String> = []
    /// Headers of the user's name; the first that is there counts.
    package var usernameHeaders = ["X-Remote-User"]
    /// Headers of the user's uid.
    package var uidHeaders: [String] = []
    /// Headers of the user's groups; all count.
    package var groupHeaders = ["X-Remote-Group"]
    /// Header prefixes of the user's extra attributes.
    package var extraHeaderPrefixes = ["X-Remote-Extra-"]

    /// Takes the word of whom this authority vouches for.
    package init(authorityPEM: String) {
        self.authorityPEM = authorityPEM
    }
}
