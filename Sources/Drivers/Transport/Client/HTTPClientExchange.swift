internal import NIOCore

/// A request in flight whose body is sent piece by piece while its response may already be coming.
package struct HTTPClientExchange: Sendable {
    /// Sends the request's body.
    package let body: HTTPRequestWriter
    private let lease: ExchangeLease
    private let channel: any Channel

    init(_ lease: ExchangeLease, over channel: any Channel) {
        self.lease = lease
        self.channel = channel
        self.body = HTTPRequestWriter(lease)
    }

    /// Suspends until the response's head is here. May be called once.
    package func response() async throws -> HTTPClientResponse {
        HTTPClientResponse(head: try await self.lease.exchange.responseHead(), lease: self.lease)
    }

    /// Waits for the end of an upgraded connection whose body is finished. It lingers so that the server can read all,
    /// which the client's shutdown would cut short. A cancellation closes it at once.
    package func waitForClose() async {
        await withTaskCancellationHandler {
            _ = try? await self.channel.closeFuture.get()
        } onCancel: {
            self.channel.close(promise: nil)
        }
    }
}
