import Testing

@testable import Benchmarks

/// How `make bench NAME=pause` compares a cluster with its earlier state.
struct PauseTests {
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
