import RPCMessages
import Testing
import Wire

@testable import Runtime

/// Whom a container runs as.
struct UserResolverTests {
    private func groups(_ change: (inout CRI.LinuxContainerSecurityContext) -> Void) async throws -> [UInt32] {
        var context = CRI.LinuxContainerSecurityContext()
        context.runAsUser = CRI.Int64Value { $0.value = 1000 }
        change(&context)
        return try await UserResolver(layers: []).resolve(context, imageUser: "").additionalGroups
    }

    @Test func theOwnGroupIsAmongTheOthers() async throws {
        #expect(try await self.groups { _ in } == [0])
        #expect(try await self.groups { $0.supplementalGroups = [2000, 77, 2000] } == [0, 77, 2000])
        let own = try await self.groups {
            $0.runAsGroup = CRI.Int64Value { $0.value = 77 }
            $0.supplementalGroups = [2000, 77]
        }
        #expect(own == [77, 2000])
    }
}
