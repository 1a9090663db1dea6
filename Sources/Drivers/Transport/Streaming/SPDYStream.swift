package import NIOCore
package import Streams

/// One stream of a SPDY connection.
package final class SPDYStream: Sendable {
    /// The stream ID.
    package let id: UInt32
    /// The headers with which the stream was opened.
    package let headers: SPDYHeaders
    /// The stream's inbound data. A caller that does not read it must cancel it, or it blocks the connection.
    package let input = BytePipe()
    private let connection: SPDYConnection

    init(id: UInt32, headers: SPDYHeaders, connection: SPDYConnection) {
        self.id = id
        self.headers = headers
        self.connection = connection
    }

    /// Sends bytes. Suspends on backpressure.
    package func write(_ bytes: ByteBuffer) async throws {
        try await self.connection.send(self.id, bytes, ends: false)
    }

    /// Closes the stream's sending side.
    package func finish() async {
        try? await self.connection.send(self.id, ByteBuffer(), ends: true)
    }

    /// Aborts the stream in both directions.
    package func reset() async {
        await self.connection.cancel(self.id)
    }
}
