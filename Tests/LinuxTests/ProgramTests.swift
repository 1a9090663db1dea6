import Glibc
import Linux
import Testing

@Suite(.timeLimit(.minutes(1))) struct ProgramTests {
    private let shell = Program(path: "/bin/sh")

    @Test func inputAndErrorsMayExceedAPipe() async throws {
        let input = String(repeating: "x", count: 300_000)
        try await self.shell.run(["-c", "test $(tee /dev/stderr | wc -c) = 300000"], input: input)
    }

    @Test func outputIsCompleteOrAnError() async throws {
        let arguments = ["-c", "head -c 300000 /dev/zero"]
        #expect(try await self.shell.output(arguments, bytesMax: 300_000).utf8.count == 300_000)
        await #expect(throws: SyscallError.self) { try await self.shell.output(arguments, bytesMax: 299_999) }
    }

    @Test func aFailureHasTheStatusAndTheErrorOutput() async {
        let error = await #expect(throws: ProgramError.self) {
            try await self.shell.run(["-c", "echo one >&2; echo two >&2; exit 3"])
        }
        #expect(error?.description == "/bin/sh: exit status 3: one; two")
    }

    @Test func aProcessThatIsLeftBehindIsNotAwaited() async throws {
        let output = try await self.shell.output(["-c", "sleep 600 & printf $!"])
        #expect(kill(try #require(Int32(output)), SIGKILL) == 0)
    }

    @Test func cancellationEndsAndReapsTheProgram() async throws {
        let (lines, feed) = AsyncStream.makeStream(of: String.self)
        let following = Task {
            defer { feed.finish() }
            try await self.shell.follow(["-c", "echo $$; exec sleep 600"]) { feed.yield($0) }
        }
        let first = await lines.first { _ in true }
        let pid = try #require(first.flatMap { Int32($0) })
        following.cancel()
        await #expect(throws: CancellationError.self) { try await following.value }
        #expect(kill(pid, 0) == -1)
    }
}
