import Testing

/// The direction of dependencies inside the kubelet.
struct KubeletPartsTests {
    /// A part that takes `PodTools` depends on every manager at once.
    @Test func podToolsStayWithTheRunner() {
        let users = SourceTree.sources.filter { file in
            file.target == "Kubelet" && file.code.contains { $0.text.firstRange(of: "PodTools") != nil }
        }
        let outside = users.map(\.path).filter { !$0.hasPrefix("Sources/Components/Kubelet/Runner/") }
        #expect(outside == ["Sources/Components/Kubelet/KubeletSession.swift"])
    }

    /// Every part reads the configuration, so a part that it named would be in a circle with all others.
    @Test func configurationNamesNoPart() {
        let folder = "Sources/Components/Kubelet/Configuration/"
        let files = SourceTree.sources.filter { $0.target == "Kubelet" }
        let parts = Set(files.filter { !$0.path.hasPrefix(folder) }.flatMap(\.types))
        let lines = files.filter { $0.path.hasPrefix(folder) }.flatMap(\.code)
        let named = parts.intersection(lines.flatMap { SourceTree.words(in: $0.text[...]) })
        #expect(named == ["Kubelet"], "only the type that it is nested in")
    }
}
