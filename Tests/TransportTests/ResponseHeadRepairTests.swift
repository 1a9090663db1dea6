import NIOCore
import NIOEmbedded
import Testing

@testable import Transport

struct ResponseHeadRepairTests {
    private let repair = ResponseHeadRepair(headBytesMax: 1000)
    private let channel: EmbeddedChannel

    init() {
        self.channel = EmbeddedChannel(handler: self.repair)
        self.repair.expectHead()
    }

    private func pass(_ text: String) throws -> String? {
        try self.channel.writeInbound(ByteBuffer(string: text))
        return try self.channel.readInbound(as: ByteBuffer.self).map { String(buffer: $0) }
    }

    @Test func informationalResponsesDoNotPileUp() throws {
        #expect(try self.pass("HTTP/1.1 ") == nil)
        for _ in 0..<1000 { try #require(try self.pass("102 Wait\n\nHTTP/1.1 ") == "HTTP/1.1 102 Wait\r\n\r\n") }
        #expect(try #require(self.repair.held).capacity < 1000)
    }

    /// Without its length, a body that breaks off would count as complete.
    @Test(arguments: [("Chunked", false), ("identity", true)])
    func onlyChunksReplaceTheLength(encoding: String, keepsLength: Bool) throws {
        let head = try self.pass("HTTP/1.1 200 OK\nTransfer-Encoding: \(encoding)\nContent-Length: 9\n\n")
        #expect(head?.contains("Content-Length") == keepsLength)
    }
}
