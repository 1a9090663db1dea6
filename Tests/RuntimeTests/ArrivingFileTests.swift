import Linux
import Testing

@testable import Runtime

@Suite struct ArrivingFileTests {
    /// Writes a byte at a time while another thread reads.
    private func transfer(_ bytes: [UInt8], isWhole: Bool) async throws -> [UInt8] {
        let file = try ArrivingFile(path: "/tmp/martlet-arriving-\(RandomID.make().prefix(12))")
        defer { try? Files.remove(file.path) }
        let writer = try Descriptor(path: file.path, [.writeOnly, .append])
        async let received = BlockingWork.run(.layers) { try Self.readAll(file) }
        var failure: SyscallError?
        for byte in bytes where failure == nil {
            do throws(SyscallError) { try writer.writeAll([byte]) } catch { failure = error }
            file.grow()
        }
        file.finish(isWhole: isWhole && failure == nil)
        return try await received
    }

    private static func readAll(_ file: ArrivingFile) throws -> [UInt8] {
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 64, alignment: 1)
        defer { buffer.deallocate() }
        var bytes: [UInt8] = []
        while true {
            let count = try file.read(into: buffer)
            if count == 0 { return bytes }
            bytes += buffer[..<count]
        }
    }

    @Test func whatComesIsReadToItsEnd() async throws {
        let bytes = (0..<1000).map { UInt8(truncatingIfNeeded: $0) }
        let received = try await self.transfer(bytes, isWhole: true)
        #expect(received == bytes)
    }

    @Test func aPartIsNoWhole() async {
        await #expect(throws: RuntimeError.self) { _ = try await self.transfer([1, 2, 3], isWhole: false) }
    }
}
