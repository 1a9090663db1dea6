internal import Core
internal import KubernetesAPI

extension HTTPURL {
    /// Parses the URL of a webhook or another server that the API server calls.
    /// - Throws: `StatusError` if it is not a URL, or if it has credentials, which would not be sent.
    init(remote text: String) throws {
        guard let url = HTTPURL(text) else {
            throw StatusError.internalError("\"\(text)\" is not an HTTP or HTTPS URL")
        }
        guard !url.hasUserInfo else {
            throw StatusError.internalError("user information is not permitted in the URL of \(url.origin)")
        }
        self = url
    }
}
