import Blocking
import Core
import Linux
import Synchronization
import TestSupport
import Testing

@Suite(.timeLimit(.minutes(1))) struct DirectorySizesTests {
    private static func directory(_ path: String, of pod: String) -> DirectorySizes.Directory {
        DirectorySizes.Directory(path, of: BlockingWork.Pod(uid: pod, namespace: "default", name: pod))
    }

    @Test func directoriesThatTakeLongHoldUpNeitherQueriesNorOtherPods() async throws {
        let huge = (1...20).map { Self.directory("huge-\($0)", of: "greedy") }
        let begun = Mutex(0)
        let (release, end) = AsyncStream<Void>.makeStream()
        let sizes = DirectorySizes(clock: SystemWallClock(), ageMax: .zero, timeout: .milliseconds(10)) { directory in
            guard directory.path != "small" else { return DirectoryUsage() }
            begun.withLock { $0 += 1 }
            for await _ in release {}
            return DirectoryUsage()
        }
        async let _ = sizes.run()
        await sizes.refresh(huge + [Self.directory("small", of: "modest")])
        try await eventually { sizes["small"] != nil && begun.withLock { $0 } > 0 }
        #expect(begun.withLock { $0 } == 1)
        #expect(huge.allSatisfy { sizes[$0.path] == nil })
        end.finish()
        try await eventually { huge.allSatisfy { sizes[$0.path] != nil } }
    }

    @Test func aDirectoryThatNoLongerAnswersHasNoResult() async {
        let answer = Mutex<DirectoryUsage?>(DirectoryUsage())
        let sizes = DirectorySizes(clock: SystemWallClock(), ageMax: .zero, timeout: .seconds(60)) { _ in
            answer.withLock { $0 }
        }
        async let _ = sizes.run()
        await sizes.refresh([Self.directory("share", of: "web")])
        #expect(sizes["share"] != nil)
        answer.withLock { $0 = nil }
        await sizes.refresh([Self.directory("share", of: "web")])
        #expect(sizes["share"] == nil)
    }

    @Test(arguments: [(Duration.zero, 2), (.seconds(3600), 1)])
    func onlyAnOldResultIsMeasuredAnew(ageMax: Duration, expected: Int) async {
        let walks = Mutex(0)
        let sizes = DirectorySizes(clock: SystemWallClock(), ageMax: ageMax, timeout: .seconds(60)) { _ in
            walks.withLock { $0 += 1 }
            return DirectoryUsage()
        }
        async let _ = sizes.run()
        for _ in 1...2 { await sizes.refresh([Self.directory("data", of: "web")]) }
        #expect(walks.withLock { $0 } == expected)
    }
}
