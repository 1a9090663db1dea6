import Linux
import RPC
import RPCMessages
import Runtime
import TestSupport
import Testing
import Wire

@Suite(.isolatedRoot) struct SharedPullTests {
    @Test func podsThatWantAnImageAtOnceFetchItOnce() async throws {
        try await RuntimeFixture.run { runtime in
            let registry = try CountingRegistry(try BusyboxImage(in: runtime.scratch))
            try await registry.serving { name in
                let request = CRI.PullImageRequest { $0.image = CRI.ImageSpec { $0.image = name } }
                let references = try await withThrowingTaskGroup(of: String.self) { group in
                    for _ in 0..<8 {
                        group.addTask {
                            try await runtime.client.call(CRI.ImageService.pullImage, request).imageRef
                        }
                    }
                    return try await group.reduce(into: Set()) { $0.insert($1) }
                }
                #expect(references.count == 1)
                #expect(registry.most == 1)
            }
        }
    }
}
