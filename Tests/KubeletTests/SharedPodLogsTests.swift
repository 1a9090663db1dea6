import Linux
import Testing

@testable import Kubelet

/// The logs and links in the directories that log shippers read.
struct SharedPodLogsTests {
    @Test func linksAreNamedAsInKubernetes() {
        #expect(
            SharedPodLogs.linkName(pod: "web", namespace: "shop", container: "app", id: "1f") == "web_shop_app-1f.log"
        )
        let pod = String(repeating: "p", count: 253)
        let long = SharedPodLogs.linkName(pod: pod, namespace: "shop", container: "app", id: "1f")
        #expect(long == pod.prefix(251) + ".log")
    }

    @Test func anotherKubeletsLogsAndLinksStay() throws {
        try Scratch.with { root in
            let logs = SharedPodLogs(below: root)
            for pod in ["a_own_1", "a_other_2"] {
                try Files.makeDirectories("\(logs.pods)/\(pod)/app")
                for run in 0...1 { try logs.link("\(pod).log", to: "\(logs.pods)/\(pod)/app/\(run).log") }
            }
            try SharedPodLogs.mark("\(logs.pods)/a_own_1")
            #expect(logs.ownLinks() == ["a_own_1.log": "\(logs.pods)/a_own_1"])
            try logs.removeAll()
            #expect(try Files.names(in: logs.pods) == ["a_other_2"])
            #expect(try Files.names(in: logs.links) == ["a_other_2.log"])
            #expect(Files.linkTarget("\(logs.links)/a_other_2.log") == "\(logs.pods)/a_other_2/app/1.log")
        }
    }
}
