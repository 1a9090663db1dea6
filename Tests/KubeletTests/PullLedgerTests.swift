import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// Who may use the images that are on the node.
struct PullLedgerTests {
    private static func image(_ id: String, _ name: String = "example.com/team/app:1") -> CRI.Image {
        CRI.Image {
            $0.id = id
            $0.repoTags = [name]
        }
    }

    private static func requirement(_ ledger: PullLedger, _ id: String) -> [String]? {
        ledger.requirement(for: Self.image(id), policy: .pulled, allowlist: [])
    }

    @Test func anImageIsPrivateUntilItIsPulledWithoutCredentials() {
        var ledger = PullLedger()
        #expect(Self.requirement(ledger, "a") == nil)
        #expect(ledger.requirement(for: Self.image("a"), policy: .always, allowlist: []) == [])
        for number in 0..<300 { ledger.add(["\(number)"], to: "a") }
        #expect(Self.requirement(ledger, "a") == (100..<300).map { "\($0)" })
        #expect(ledger.requirement(for: Self.image("a"), policy: .never, allowlist: []) == nil)
        ledger.add([PullLedger.anonymous], to: "a")
        #expect(Self.requirement(ledger, "a") == nil)
        ledger.settle(with: [])
        #expect(ledger == PullLedger())
    }

    @Test func theImageOfAnInterruptedPullIsNobodys() {
        var ledger = PullLedger()
        ledger.begin(PullLedger.Intent(name: "example.com/team/app:2", among: [Self.image("old")]))
        #expect(Self.requirement(ledger, "new") == [])
        ledger.interruptAll()
        #expect(Self.requirement(ledger, "new") == [])
        ledger.settle(with: [Self.image("old"), Self.image("new")])
        #expect(["old", "new", "imported"].map { Self.requirement(ledger, $0) } == [nil, [], nil])
    }

    @Test(arguments: [
        ("busybox", "docker.io/library/busybox:1", true), ("busy", "docker.io/library/busybox:1", false),
        ("docker.io/*", "docker.io/team/app:1", true), ("host:5000/*", "host:5000/a/b@sha256:1", true),
        ("example.com/team/*", "example.com/team/app:1", true), ("example.com/team/*", "example.com/teams/a:1", false),
    ])
    func theAllowlistExemptsPreloadedImagesOnly(pattern: String, name: String, isExempt: Bool) {
        var ledger = PullLedger()
        let image = Self.image("a", name)
        #expect(ledger.requirement(for: image, policy: .unlisted, allowlist: [pattern]) == (isExempt ? nil : []))
        ledger.add(["secret"], to: "a")
        #expect(ledger.requirement(for: image, policy: .unlisted, allowlist: [pattern]) == ["secret"])
    }
}
