import Linux
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// The last words of a container, as its status tells them.
struct TerminationMessageTests {
    /// - Parameters:
    ///   - file: what the container wrote into its file for them; nil if a FIFO is in its place.
    ///   - log: its log, in entries.
    private func message(
        file: String? = "",
        log: [String] = [],
        message: String = "",
        code: Int32 = 3
    ) async throws -> String {
        var result = ""
        try await Scratch.awaiting { root in
            try file.map { try Files.write(Array($0.utf8), to: root + "/file") } ?? Files.makeFIFO(root + "/file")
            let entries = log.map { "2026-11-21T09:00:00.000000001Z stdout \($0)\n" }
            try Files.write(Array(entries.joined().utf8), to: root + "/log")
            let status = CRI.ContainerStatus {
                $0.state = .containerExited
                $0.exitCode = code
                $0.message = message
                $0.logPath = root + "/log"
                $0.mounts = [
                    CRI.Mount {
                        $0.containerPath = "/dev/termination-log"
                        $0.hostPath = root + "/file"
                    }
                ]
                $0.annotations = [
                    KubernetesLabel.terminationMessagePath: "/dev/termination-log",
                    KubernetesLabel.terminationMessagePolicy: "FallbackToLogsOnError",
                ]
            }
            result = await CRIObserver.container(status, sandboxID: "s").message
        }
        return result
    }

    @Test func aLogIsTakenAsItsReadersSeeIt() async throws {
        #expect(try await self.message(log: ["P end"]) == "end")
        #expect(try await self.message(log: ["P o", "F ne", "F ", "F two"]) == "one\n\ntwo\n")
        #expect(try await self.message(log: ["F well"], code: 0).isEmpty)
        #expect(try await self.message(file: "words", log: ["F log"]) == "words")
    }

    @Test func onlyTheEndCounts() async throws {
        let lines = (0..<100).map { "F line \($0)" }
        #expect(try await self.message(log: lines).hasPrefix("line 20\n"))
        let long = String(repeating: "x", count: 3000)
        #expect(try await self.message(log: ["F \(long)y"]) == String(repeating: "x", count: 2046) + "y\n")
        #expect(try await self.message(file: long + long + "y") == String((long + long + "y").suffix(4096)))
    }

    @Test func onlyARegularFileHoldsAMessage() async throws {
        #expect(try await self.message(file: nil, log: ["F log"]) == "log\n")
    }

    @Test func theRuntimesWordsComeFirst() async throws {
        #expect(try await self.message(file: "words", message: "reason") == "reason: words")
    }
}
