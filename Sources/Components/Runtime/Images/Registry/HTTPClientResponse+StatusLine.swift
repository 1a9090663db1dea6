internal import NIOHTTP1
internal import Transport

extension HTTPClientResponse {
    /// As in `503 Service Unavailable`. Airflow looks for these words to tell whether a pull may recover.
    var statusLine: String {
        let phrase = HTTPResponseStatus(statusCode: self.status).reasonPhrase
        return phrase.isEmpty ? "\(self.status)" : "\(self.status) \(phrase)"
    }
}
