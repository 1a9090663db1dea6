import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// Who may use the images that are on the node.
struct PullHistoryTests {
    private static func image(_ id: String, _ name: String = "example.com/team/app:1") -> CRI.Image {
        CRI.Image {
            $0.id = id
            $0.repoTags = [name]
        }
    }

    private static func requirement(_ history: PullHistory, _ id: String) -> [String]? {
        history.requirement(for: Self.image(id), policy: .pulled, allowlist: [])
    }

    @Test func anImageIsPrivateUntilItIsPulledWithoutCredentials() {
        var history = PullHistory()
        #expect(Self.requirement(history, "a") == nil)
        #expect(history.requirement(for: Self.image("a"), policy: .always, allowlist: []) == [])
        for number in 0..<300 { history.add(["\(number)"], to: "a") }
        #expect(Self.requirement(history, "a") == (100..<300).map { "\($0)" })
        #expect(history.requirement(for: Self.image("a"), policy: .never, allowlist: []) == nil)
        history.add([PullHistory.anonymous], to: "a")
        #expect(Self.requirement(history, "a") == nil)
        history.settle(with: [])
        #expect(history == PullHistory())
    }

    @Test func theImageOfAnInterruptedPullIsNobodys() {
        var history = PullHistory()
        history.begin(PullHistory.Intent(name: "example.com/team/app:2", among: [Self.image("old")]))
        #expect(Self.requirement(history, "new") == [])
        history.interruptAll()
        #expect(Self.requirement(history, "new") == [])
        history.settle(with: [Self.image("old"), Self.image("new")])
        #expect(["old", "new", "imported"].map { Self.requirement(history, $0) } == [nil, [], nil])
    }

    @Test(arguments: [
        ("busybox", "docker.io/library/busybox:1", true), ("busy", "docker.io/library/busybox:1", false),
        ("docker.io/*", "docker.io/team/app:1", true), ("host:5000/*", "host:5000/a/b@sha256:1", true),
        ("example.com/team/*", "example.com/team/app:1", true), ("example.com/team/*", "example.com/teams/a:1", false),
    ])
    func theAllowlistExemptsPreloadedImagesOnly(pattern: String, name: String, isExempt: Bool) {
        var history = PullHistory()
        let image = Self.image("a", name)
        #expect(history.requirement(for: image, policy: .unlisted, allowlist: [pattern]) == (isExempt ? nil : []))
        history.add(["secret"], to: "a")
        #expect(history.requirement(for: image, policy: .unlisted, allowlist: [pattern]) == ["secret"])
    }
}
