package import Transport

extension ComponentPages {
    /// Answers a request to a `PageServer`; nil for any other path than theirs.
    package func page(at path: String, for request: HTTPServerRequest) -> PageServer.Page? {
        guard let page = self.page(at: path, accept: request.head.headers.first("accept")) else { return nil }
        var answer = PageServer.Page(status: page.status, contentType: page.contentType, text: page.text)
        answer.fields = page.fields
        return answer
    }
}
