import Testing

/// The direction of dependencies inside the kubelet.
struct KubeletPartsTests {
    /// A part that takes `PodTools` depends on every manager at once.
    @Test func podToolsStayWithTheRunner() {
        let users = SourceTree.sources.filter { file in
            file.target == "Kubelet" && file.code.contains { $0.text.firstRange(of: "PodTools") != nil }
        }
        let outside = users.map(\.path).filter { !$0.hasPrefix("Sources/Kubelet/Runner/") }
        #expect(outside == ["Sources/Kubelet/KubeletSession.swift"])
    }
}
