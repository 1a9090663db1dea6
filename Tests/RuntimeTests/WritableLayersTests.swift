import Core
import Dispatch
import Linux
import TestSupport
import Testing

@testable import Runtime

@Suite(.timeLimit(.minutes(1))) struct WritableLayersTests {
    @Test func layersThatTakeLongHoldUpNeitherQueriesNorOtherPods() async throws {
        let huge = (1...20).map { WritableLayers.Layer(directory: "huge-\($0)", pod: "greedy") }
        let small = WritableLayers.Layer(directory: "small", pod: "modest")
        let end = DispatchSemaphore(value: 0)
        let layers = WritableLayers(clock: SystemWallClock(), timeout: .milliseconds(10)) { directory in
            if directory != "small" { end.wait() }
            return DirectoryUsage()
        }
        async let _ = layers.run()
        do {
            defer { for _ in huge { end.signal() } }
            await layers.refresh(huge + [small])
            try await eventually { layers[small] != nil }
            #expect(huge.allSatisfy { layers[$0] == nil })
        }
        try await eventually { huge.allSatisfy { layers[$0] != nil } }
    }
}
