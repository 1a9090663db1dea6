import Foundation
import Linux
import Testing

@testable import Reporting

/// The log of a cluster in the background does not grow without end.
struct LogRotationTests {
    @Test func otherProcessesFollowToTheNewLog() throws {
        let path = FileManager.default.temporaryDirectory.path + "/martlet-\(UUID().uuidString).log"
        defer { for end in ["", ".1"] { try? FileManager.default.removeItem(atPath: path + end) } }
        let own = try Descriptor(path: path, [.writeOnly, .create])
        let other = try Descriptor(path: path, .writeOnly)
        try other.writeAll(Array("before the rotation".utf8))
        try LogRotation(path: path, sizeBytesMax: 10, outputs: [own.number]).rotateIfLarge()
        try LogRotation(path: path, sizeBytesMax: 10, outputs: [other.number]).reopenIfRotated()
        try other.writeAll(Array("after".utf8))
        #expect([Files.line(path + ".1"), Files.line(path)] == ["before the rotation", "after"])
        withExtendedLifetime(own) {}
    }

    @Test func aLargeLogIsSetAsideOnce() throws {
        let path = FileManager.default.temporaryDirectory.path + "/martlet-\(UUID().uuidString).log"
        defer { for end in ["", ".1"] { try? FileManager.default.removeItem(atPath: path + end) } }
        let output = try Descriptor(path: path, [.writeOnly, .create, .append])
        let rotation = LogRotation(path: path, sizeBytesMax: 10, outputs: [output.number])
        for line in ["small\n", "and large\n", "small\n", "and large again\n"] {
            try output.writeAll(Array(line.utf8))
            try rotation.rotateIfLarge()
        }
        #expect(Files.line(path) == "")
        #expect(Files.line(path + ".1") == "small\nand large again")
        // Who writes elsewhere leaves the file alone, however much that is.
        try output.writeAll(Array("large once more".utf8))
        try LogRotation(path: path + ".1", sizeBytesMax: 10, outputs: [output.number]).rotateIfLarge()
        #expect(Files.line(path + ".1") == "small\nand large again")
    }
}
