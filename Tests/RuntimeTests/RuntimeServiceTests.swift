import Testing

@testable import Runtime

struct RuntimeServiceTests {
    @Test func aStateDirectoryThatIsTooLongForSocketsIsRefused() {
        let state = "/proc/" + String(repeating: "x", count: 63)
        let error = #expect(throws: RuntimeError.self) {
            _ = try RuntimeService(RuntimeConfiguration(root: "/proc/none", state: state), logger: ImageScene.logger)
        }
        #expect(error?.message.hasSuffix("choose one of at most 68 bytes") == true)
    }
}
