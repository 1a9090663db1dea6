import Core
import Testing

@testable import Runtime

struct LayerBoundsTests {
    @Test func thePathsOfDirectoriesAreLimited() throws {
        var bounds = LayerBounds(DiskRoom(directory: "/none"))
        bounds.pathBytesMax = 6000
        let implied = TextSet((1000..<2000).map { "a/\($0)" })
        try bounds.addDirectories(listed: nil, implied: implied)
        #expect(throws: RuntimeError.self) { try bounds.addDirectories(listed: "a", implied: implied) }
    }
}
