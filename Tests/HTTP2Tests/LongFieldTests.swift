import NIOCore
import Testing
import TransportTestSupport

@testable import HTTP2

/// Fields that are longer than nghttp2 takes: their stream is answered, and the connection goes on.
@Suite struct LongFieldTests {
    private static let get: [UInt8] = [0x82, 0x86, 0x84, 0x41, 0x01, 0x61]

    /// A head in frames of 16 KiB, then the head of a second stream that refers to the table as it is by then.
    private static func frames(of block: [UInt8], flags: UInt8 = 1) -> [UInt8] {
        var frames = [UInt8]()
        var rest = block[...]
        while !rest.isEmpty {
            let payload = Array(rest.prefix(16_384))
            rest = rest.dropFirst(payload.count)
            let end: UInt8 = rest.isEmpty ? 4 : 0
            frames +=
                frames.isEmpty
                ? HTTP2Bytes.frame(1, flags: flags | end, stream: 1, payload)
                : HTTP2Bytes.frame(9, flags: end, stream: 1, payload)
        }
        return frames
    }

    private static func server() throws -> HTTP2Session {
        var server = try HTTP2Session(.server)
        try server.receive(ByteBuffer(bytes: HTTP2Bytes.preface + HTTP2Bytes.frame(4)))
        _ = try server.nextOutput(upTo: .max)
        _ = server.takeEvents()
        return server
    }

    /// - Parameter size: of each read; a frame or a length may be cut anywhere.
    @Test(arguments: [7, 1_000, 20_000, .max], [0x00, 0x40] as [UInt8])
    func aFieldOfAnyLengthIsNoEnd(readBytes size: Int, representation: UInt8) throws {
        var server = try Self.server()
        let known = [0x40] + HTTP2Bytes.text("x-known") + HTTP2Bytes.text("1")
        let value = HTTP2Bytes.text(String(repeating: "v", count: 100_000))
        let long = [representation] + HTTP2Bytes.text("x-long") + value
        var bytes = Self.frames(of: Self.get + known + long)[...]
        // Whoever knows what is in the table now says the same as nghttp2: the field is the second newest there, after
        // the authority that this head itself adds.
        let last: [UInt8] = representation == 0x40 ? known : [0xBF]
        bytes += HTTP2Bytes.frame(1, flags: 5, stream: 3, Self.get + last)
        while !bytes.isEmpty {
            try server.receive(ByteBuffer(bytes: bytes.prefix(size)))
            bytes = bytes.dropFirst(min(size, bytes.count))
        }
        let heads = server.takeEvents().compactMap { event -> HTTP2Head? in
            if case .head(_, let head) = event { head } else { nil }
        }
        #expect(heads.map(\.isOversized) == [true, false])
        #expect(heads.last?.fields == [HTTP2Field(name: "x-known", value: "1")])
    }

    @Test func whatIsNoLongHeadPassesAsItIs() {
        var filter = LongFieldFilter(prefaceBytes: 0, headBytesMax: 100_000)
        let data = HTTP2Bytes.frame(0, stream: 1, [1, 2, 3])
        let short = Self.frames(of: Self.get + HTTP2Bytes.field("x", String(repeating: "v", count: 40_000)))
        let broken = HTTP2Bytes.frame(1, stream: 1, Self.get) + data
        for bytes in [data, short, data + short + data, broken] {
            // Nil: nothing was held.
            let pieces = filter.accept(ByteBuffer(bytes: bytes)) ?? [.init(bytes: ByteBuffer(bytes: bytes))]
            #expect(pieces.flatMap { Array($0.bytes.readableBytesView) } == bytes)
            #expect(!pieces.contains { $0.isCut })
        }
    }

    @Test func aHeadWithoutEndIsNotHeldForEver() {
        var filter = LongFieldFilter(prefaceBytes: 0, headBytesMax: 100_000)
        let first = filter.accept(ByteBuffer(bytes: HTTP2Bytes.frame(1, stream: 1, Self.get)))
        #expect(first?.isEmpty == true)
        let next = ByteBuffer(bytes: HTTP2Bytes.frame(9, stream: 1, [UInt8](repeating: 0x82, count: 16_384)))
        var held = 0
        while filter.accept(next)?.isEmpty == true { held += next.readableBytes }
        #expect(held > 80_000 && held < 100_000)
        #expect(filter.accept(next) == nil, "from then on all passes")
    }
}
