extension HTTPURL {
    /// Parses the `server` of a kubeconfig. As in kubectl, a bare `host:port` means plain HTTP.
    /// - Throws: `ClientError` if it is not a URL, or if it has credentials, which would not be sent.
    package init(server text: String) throws(ClientError) {
        let parts = URLParts(text)
        let hasScheme = parts.scheme != nil && parts.hostAndPort != nil
        guard !hasScheme || parts.scheme == "http" || parts.scheme == "https" else {
            throw ClientError(.invalidConfiguration, "server \"\(text)\" is not an http or https URL")
        }
        guard let url = HTTPURL(hasScheme ? text : "http://" + text) else {
            throw ClientError(.invalidConfiguration, "server \"\(text)\" has no valid host and port")
        }
        guard !url.hasUserInfo else {
            throw ClientError(.invalidConfiguration, "server \(url.origin) must not have user information in its URL")
        }
        self = url
    }
}
