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

    @Test(
        arguments: [("", 0, 0), ("7", 7, 0), ("+7:8", 7, 8), ("7:", 7, 0), (":8", 0, 8)] as [(String, UInt32, UInt32)]
    )
    func theImagesUserHasNumbers(_ text: String, user: UInt32, group: UInt32) async throws {
        let found = try await UserResolver(layers: []).resolve(CRI.LinuxContainerSecurityContext(), imageUser: text)
        #expect(found.user == user && found.group == group)
    }

    @Test(arguments: ["-1", "2147483648", "4294967295", "4294967296", "7:4294967296"])
    func aNumberOutOfRangeIsNeitherAnIDNorAName(_ text: String) async {
        let error = await #expect(throws: RuntimeError.self) {
            try await UserResolver(layers: []).resolve(CRI.LinuxContainerSecurityContext(), imageUser: text)
        }
        #expect(error?.message.hasSuffix("id out of range") == true)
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
