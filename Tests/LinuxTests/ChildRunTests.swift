import Glibc
import Linux
import Testing

@Suite struct ChildRunTests {
    @Test func inputAndOutputMoveAtOnce() throws {
        // More than a pipe holds, both ways.
        let input = [UInt8](repeating: 7, count: 300_000)
        let outcome = try Child(path: "/bin/cat", arguments: []).run(input: input, silenceMilliseconds: 5000)
        #expect(outcome.status == 0)
        #expect(outcome.output == input)
    }

    @Test func aProgramThatReadsNothingIsFed() throws {
        let input = [UInt8](repeating: 7, count: 300_000)
        let outcome = try Child(path: "/bin/true", arguments: []).run(input: input, silenceMilliseconds: 5000)
        #expect(outcome.status == 0)
    }

    /// In a process of its own, which is started with the soft limit of a shell.
    @Test func aChildDoesNotInheritTheRaisedDescriptorLimit() async {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limits = rlimit()
        getrlimit(resource, &limits)
        var lowered = rlimit(rlim_cur: 1000, rlim_max: limits.rlim_max)
        setrlimit(resource, &lowered)
        defer { setrlimit(resource, &limits) }
        await #expect(processExitsWith: .success) {
            DescriptorLimit.raise()
            #expect(DescriptorLimit.current > 1000)
            let outcome = try Child(path: "/bin/sh", arguments: ["-c", "ulimit -Sn"]).run(silenceMilliseconds: 60_000)
            #expect(String(decoding: outcome.output, as: UTF8.self) == "1000\n")
        }
    }

    @Test func silenceAndFloodsEndIt() {
        #expect(throws: SyscallError.self) {
            try Child(path: "/bin/sleep", arguments: ["60"]).run(silenceMilliseconds: 50)
        }
        #expect(throws: SyscallError.self) {
            try Child(path: "/usr/bin/yes", arguments: []).run(silenceMilliseconds: 5000, outputBytesMax: 1000)
        }
    }
}
