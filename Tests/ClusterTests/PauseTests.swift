import Testing

@testable import Benchmarks

/// A whole cluster on a machine that sleeps, and that has no time for it.
struct PauseTests {
    /// Seconds of what `make pause` does for minutes: a node controller's verdict on the silent node is written by
    /// hand, as the cluster's own would take longer to give it.
    @Test(.isolatedMachine)
    func aClusterThatSleptComesRightByItself() throws {
        let output = try IsolatedMachine.run(
            """
            echo "== pause"; timeout 600 $M-bench pause --pause-minutes 0.03 --starve-minutes 0.03; echo "status $?"
            """
        )
        let pause = output["pause"] ?? ""
        #expect(pause.hasSuffix("no pod was restarted, evicted or replaced.\nstatus 0"), "\(pause)")
    }

    @Test func whatIsNotAsBeforeIsNamed() {
        let pod = ClusterView.Pod(uid: "u1")
        let names = ["same", "gone", "other", "evicted", "restarted", "unready"]
        let before = ClusterView(
            answers: ["default/hello": "a, b", "default/kubernetes": "ok"],
            pods: Dictionary(uniqueKeysWithValues: names.map { ($0, pod) })
        )
        let none = before.changes(since: before)
        #expect(none.services == [] && none.pods == [])
        var after = before
        after.answers["default/hello"] = "a"
        after.pods["gone"] = nil
        after.pods["other"]?.uid = "u2"
        after.pods["evicted"]?.isEnding = true
        after.pods["restarted"]?.restarts = 2
        after.pods["unready"]?.isReady = false
        let changes = after.changes(since: before)
        #expect(changes.services == ["Service default/hello answers a, and not a, b"])
        #expect(
            changes.pods == [
                "pod evicted is being deleted", "pod gone is gone", "pod other was replaced",
                "pod restarted was restarted 2 times", "pod unready is not ready",
            ]
        )
    }
}
