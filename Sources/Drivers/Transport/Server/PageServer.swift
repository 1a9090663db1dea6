package import Core
package import Logging
internal import Logs
internal import NIOCore

/// A server for text pages, such as metrics and health checks. Its component works without it, so a port that is in use
/// is no reason to fail: the server logs that and tries again.
package struct PageServer: Sendable {
    /// The answer to a request.
    package struct Page: Hashable, Sendable {
        /// The answer of Go's servers to an unknown path.
        package static let notFound = Page(status: 404, text: "404 page not found\n")

        package var status: Int
        package var contentType: String
        package var text: String
        /// Further header fields, by their lowercase names.
        package var fields: [String: String] = [:]

        package init(status: Int = 200, contentType: String = "text/plain; charset=utf-8", text: String) {
            self.status = status
            self.contentType = contentType
            self.text = text
        }

        /// A page of metrics.
        package init(_ metrics: MetricsWriter) { self.init(contentType: MetricsWriter.contentType, text: metrics.text) }
    }

    /// Returns the page for a request and its path without the query; nil resets the exchange.
    package typealias Answer = @Sendable (_ path: String, HTTPServerRequest) async -> Page?

    /// The TLS configuration; nil for plaintext.
    package var tls: TLSServerConfiguration?
    /// Called with the first error that keeps the server from listening.
    package var didFail: @Sendable (any Error) -> Void = { _ in }
    private let addresses: [HTTPEndpoint]
    private let answer: Answer

    package init(at addresses: [HTTPEndpoint], answer: @escaping Answer) {
        self.addresses = addresses
        self.answer = answer
    }

    /// Serves until the task is cancelled.
    package func run(clock: any WallClock, logger: Logger) async {
        let place = self.addresses.map(\.description).joined(separator: ", ")
        defer { logger.ceased(to: "listen", place) }
        var backoff = Backoff(first: .seconds(1), max: .seconds(60))
        while !Task.isCancelled {
            do {
                let handler = Handler(answer: self.answer)
                let server = try HTTPServer(addresses: self.addresses, tls: self.tls, logger: logger, handler: handler)
                try await server.bind()
                logger.succeeded(to: "listen", place)
                try await server.run()
            } catch {
                guard !Task.isCancelled else { return }
                logger.failed(to: "listen", place, cause: error, logAfter: .zero)
                if backoff.failures == 0 { self.didFail(error) }
                try? await clock.sleep(for: backoff.next())
            }
        }
    }

    private struct Handler: HTTPHandler {
        let answer: Answer

        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            let path = String(request.head.path.prefix { $0 != "?" })
            guard let page = await self.answer(path, request) else { return response.reset() }
            var headers: HTTPHeaders = [
                "content-type": page.contentType, "content-length": "\(page.text.utf8.count)",
                "x-content-type-options": "nosniff",
            ]
            for (name, value) in page.fields { headers.set(name, value) }
            response.limitStalls()
            do {
                try await response.respond(status: page.status, headers: headers, body: ByteBuffer(string: page.text))
            } catch {
                response.reset()
            }
        }
    }
}
