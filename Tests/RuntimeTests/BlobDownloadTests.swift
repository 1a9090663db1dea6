import Core
import Linux
import Logging
import NIOCore
import NIOPosix
import TestSupport
import Testing
import Transport

@testable import Runtime

/// Content that breaks off, at a host that answers for ranges and at one that does not.
@Suite struct BlobDownloadTests {
    /// Sends a blob and hangs up after so many bytes of it.
    private final class BreakingRegistry: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer

        private let blob: Blob
        private var request = ""

        init(_ blob: Blob) { self.blob = blob }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            self.request += String(buffer: self.unwrapInboundIn(data))
            guard self.request.hasSuffix("\r\n\r\n") else { return }
            let range = self.request.split(separator: "\r\n").first { $0.lowercased().hasPrefix("range: bytes=") }
            let start = self.blob.knowsRanges ? range.flatMap { Int($0.dropFirst(13).dropLast()) } ?? 0 : 0
            let status = start > 0 ? "206 Partial Content" : "200 OK"
            let head = "HTTP/1.1 \(status)\r\ncontent-length: \(self.blob.bytes.count - start)\r\n\r\n"
            var answer = ByteBuffer(string: head)
            answer.writeBytes(self.blob.bytes[start...].prefix(self.blob.bytesEach))
            let channel = context.channel
            let sent = context.writeAndFlush(self.wrapOutboundOut(answer))
            if !self.blob.stalls { sent.whenComplete { _ in channel.close(promise: nil) } }
        }
    }

    private struct Blob: Sendable {
        var bytes: [UInt8]
        var bytesEach: Int
        var knowsRanges: Bool
        /// Keeps the connection open when it has sent its part.
        var stalls = false
    }

    private static var logger: Logger { Logger(label: "test") { _ in SwiftLogNoOpLogHandler() } }

    private func download(_ blob: Blob, size: Int64? = nil) async throws -> [UInt8] {
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(BreakingRegistry(blob))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        defer { server.close(promise: nil) }
        let reference = try #require(ImageReference("127.0.0.1:\(server.localAddress?.port ?? 0)/a/b:1"))
        let host = try #require(RegistryHost(registry: reference.registry))
        let connection = RegistryConnection(
            host,
            reference,
            credentials: nil,
            clock: SystemWallClock(),
            logger: Self.logger
        )
        let path = "/tmp/martlet-blob-\(UInt32.random(in: 0...UInt32.max))"
        defer { try? Files.remove(path) }
        let digest = ImageDigest(of: blob.bytes)
        do {
            let found = try await BlobDownload(
                connection,
                digest,
                size: size ?? Int64(blob.bytes.count),
                path: path,
                idleTimeout: .milliseconds(blob.stalls ? 100 : 60_000),
                clock: SystemWallClock()
            ).run()
            #expect(found == digest)
        } catch {
            await connection.shutdown()
            throw error
        }
        await connection.shutdown()
        return try Files.read(path, upTo: 64 << 20)
    }

    @Test func goesOnWhereItBrokeOff() async throws {
        let bytes = (0..<1_000_000).map { UInt8(truncatingIfNeeded: $0 &* 7 >> 3) }
        let received = try await self.download(Blob(bytes: bytes, bytesEach: 300_000, knowsRanges: true))
        #expect(received == bytes)
    }

    @Test func givesUpOnAHostThatNeverGetsFurther() async throws {
        let blob = Blob(bytes: Array(repeating: 1, count: 1_000), bytesEach: 100, knowsRanges: false)
        await #expect(throws: TransportError.self) { try await self.download(blob) }
    }

    @Test func givesUpOnAHostThatStalls() async throws {
        let blob = Blob(bytes: Array(repeating: 1, count: 1_000), bytesEach: 100, knowsRanges: false, stalls: true)
        let error = await #expect(throws: RuntimeError.self) { try await self.download(blob) }
        #expect(error?.message.hasSuffix("no download progress for 0.1 seconds") == true)
    }

    @Test func moreOrLessThanWasAnnouncedIsRefused() async throws {
        let blob = Blob(bytes: Array(repeating: 1, count: 1_000), bytesEach: 1_000, knowsRanges: true)
        let more = await #expect(throws: RuntimeError.self) { try await self.download(blob, size: 999) }
        #expect(more?.code == .corrupt)
        let less = await #expect(throws: RuntimeError.self) { try await self.download(blob, size: 1_001) }
        #expect(less?.code == .unavailable)
    }
}
