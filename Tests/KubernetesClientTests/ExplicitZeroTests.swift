import KubernetesClient
import Testing

struct ExplicitZeroTests {
    private func applied(_ deployment: AppsV1.Deployment) -> String? {
        deployment.encoded().applyConfiguration["spec"]?.sorted.text
    }

    @Test func onlyTheFieldsThatAreSetAreApplied() {
        var web = AppsV1.Deployment()
        web.setExplicitly(\.spec.paused, to: false)
        #expect(self.applied(web) == #"{"paused":false}"#)
        web.spec.setExplicitly(\.minReadySeconds, to: 0)
        web.setExplicitly(\.spec.template.spec.nodeName, to: "")
        web.spec.replicas = 2
        let expected = #"{"minReadySeconds":0,"paused":false,"replicas":2,"template":{"spec":{"nodeName":""}}}"#
        #expect(self.applied(web) == expected)
    }

    @Test func aZeroStaysInItsElementOfAList() {
        var first = CoreV1.Container(name: "a", tty: true)
        first.setExplicitly(\.stdin, to: false)
        var web = AppsV1.Deployment()
        web.spec.template.spec.containers = [first, .init(name: "b", tty: true)]
        web.setExplicitly(\.spec.template.spec.containers[1].tty, to: false)
        let containers = #"[{"name":"a","stdin":false,"tty":true},{"name":"b","tty":false}]"#
        #expect(self.applied(web) == #"{"template":{"spec":{"containers":\#(containers)}}}"#)
    }

    @Test func anAssignmentEndsIt() {
        var web = AppsV1.Deployment()
        web.setExplicitly(\.spec.minReadySeconds, to: 5)
        #expect(web == AppsV1.Deployment(spec: .init(minReadySeconds: 5)))
        web.setExplicitly(\.spec.minReadySeconds, to: 0)
        web.spec.minReadySeconds = 0
        #expect(web == AppsV1.Deployment())
    }
}
