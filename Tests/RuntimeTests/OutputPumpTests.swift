import Core
import Linux
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Runtime

@Suite(.timeLimit(.minutes(1))) struct OutputPumpTests {
    /// Keeps every event loop busy until the answer is written to, once for each.
    private func holdUpLoops() throws -> (gate: Descriptor, loops: Int) {
        let (reading, writing) = try Descriptor.pipe()
        var count = 0
        for loop in MultiThreadedEventLoopGroup.singleton.makeIterator() {
            count += 1
            loop.execute {
                withUnsafeTemporaryAllocation(byteCount: 1, alignment: 1) { _ = try? reading.read(into: $0) }
            }
        }
        return (writing, count)
    }

    /// On a starved machine a command's end is known before all it wrote has been read.
    @Test func whatIsInThePipeIsHandedOverHoweverLateItIsRead() async throws {
        let path = "/tmp/martlet-pump-\(RandomID.make().prefix(12))"
        try Files.makeFIFO(path)
        defer { try? Files.remove(path) }
        let output = CollectedOutput()
        let pump = try OutputPump(path: path, idleTimeout: .milliseconds(20), clock: SystemWallClock()) {
            output.append($0)
        }
        // As a descendant has it that stays.
        let writer = try Descriptor(path: path, .writeOnly)
        try writer.writeAll(Array("first".utf8))
        async let end: Void = pump.run()
        try await eventually { !output.bytes.isEmpty }
        let held = try self.holdUpLoops()
        try writer.writeAll(Array(" last".utf8))
        async let windingDown: Void = pump.windDown()
        // Ten times its idle timeout.
        try await ContinuousClock().sleep(for: .milliseconds(200))
        try held.gate.writeAll([UInt8](repeating: 0, count: held.loops))
        await windingDown
        await end
        #expect(String(decoding: output.bytes, as: UTF8.self) == "first last")
        withExtendedLifetime(writer) {}
    }

    @Test func aPumpEndsWithItsCallThoughADescendantKeepsThePipe() async throws {
        let path = "/tmp/martlet-pump-\(RandomID.make().prefix(12))"
        try Files.makeFIFO(path)
        defer { try? Files.remove(path) }
        let output = CollectedOutput()
        let pump = try OutputPump(path: path, clock: SystemWallClock()) { output.append($0) }
        let writer = try Descriptor(path: path, .writeOnly)
        try writer.writeAll(Array("first".utf8))
        let call = Task { await pump.run() }
        try await eventually { !output.bytes.isEmpty }
        call.cancel()
        await call.value
        withExtendedLifetime(writer) {}
    }

    @Test func theOutputOfACommandIsKeptUpToALimit() {
        let output = CollectedOutput()
        for _ in 0..<17 { output.append(ByteBuffer(repeating: 0, count: 1 << 20)) }
        let count = output.bytes.count
        #expect(count == 16 << 20)
    }
}
