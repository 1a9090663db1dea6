package import NIOCore

/// A bidirectional byte stream: an upgraded HTTP connection, or a tunnel inside one.
package protocol ByteConnection: Sendable {
    /// The next bytes; nil when the peer sends no more. One task reads.
    func read() async throws -> ByteBuffer?
    /// Sends bytes. Suspends on backpressure.
    func write(_ bytes: ByteBuffer) async throws
    /// Sends what is left and closes the connection.
    func finish() async
}

/// Copies bytes between two connections until both are closed. When one ends, the other is closed too.
package func relay(_ left: any ByteConnection, _ right: any ByteConnection) async {
    await withTaskGroup(of: Void.self) { group in
        group.addTask { await copy(left, right) }
        group.addTask { await copy(right, left) }
    }
}

private func copy(_ source: any ByteConnection, _ sink: any ByteConnection) async {
    while let bytes = try? await source.read() {
        // Ignore write errors: the peer may have sent final data, such as an exit status. The other direction forwards
        // that and closes both connections.
        try? await sink.write(bytes)
    }
    await sink.finish()
    await source.finish()
}
