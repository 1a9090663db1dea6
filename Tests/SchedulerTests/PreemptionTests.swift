import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Scheduler

struct PreemptionTests {
    /// - Parameter started: seconds since some moment.
    private func pod(
        _ name: String,
        priority: Int32 = 0,
        cpu: String = "1",
        started: Int64? = nil,
        _ build: (inout CoreV1.Pod) -> Void = { _ in }
    ) -> CoreV1.Pod {
        var pod = CoreV1.Pod {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.metadata.labels = ["app": name]
            $0.spec.priority = priority
            $0.spec.containers = [
                CoreV1.Container { $0.resources.requests["cpu"] = Resource.Quantity { $0.string = cpu } }
            ]
            $0.status.startTime = started.map { MetaV1.Time(Instant(nanosecondsSinceEpoch: $0 * 1_000_000_000)) }
        }
        build(&pod)
        return pod
    }

    private func cluster(_ placed: [String: [CoreV1.Pod]]) -> ClusterState {
        let cluster = ClusterState()
        for (name, pods) in placed {
            cluster.set(CoreV1.Node.empty(name))
            for pod in pods { cluster.place(ScheduledPod(pod), on: name, isAssumed: false) }
        }
        return cluster
    }

    private func decide(_ pod: CoreV1.Pod, _ cluster: ClusterState) -> Decision { Decision(about: pod, in: cluster) }

    private func preemption(_ pod: CoreV1.Pod, _ cluster: ClusterState) -> Preemption.Outcome? {
        var random = SeededGenerator(seed: 1)
        guard case .unschedulable(let diagnosis) = cluster.cycle(for: pod).run(random: &random) else { return nil }
        return diagnosis.preemption
    }

    private func victims(_ pod: CoreV1.Pod, _ cluster: ClusterState) -> [String] {
        guard case .candidates(let all) = self.preemption(pod, cluster), let best = PreemptionCandidate.best(of: all)
        else { return [] }
        return best.victims.map { "\(best.node)/\($0.key.name)" }
    }

    private func message(_ pod: CoreV1.Pod, _ cluster: ClusterState) -> String { self.decide(pod, cluster).message }

    @Test func asFewAsPossibleHaveToGoAndTheLeastImportantFirst() {
        let cluster = self.cluster([
            "n1": [
                self.pod("old", started: 1), self.pod("young", cpu: "2", started: 2), self.pod("better", priority: 10),
            ]
        ])
        #expect(self.victims(self.pod("new", priority: 100), cluster) == ["n1/young"])
        #expect(self.victims(self.pod("new", priority: 100, cpu: "3"), cluster) == ["n1/old", "n1/young"])
        #expect(self.victims(self.pod("new", priority: 10, cpu: "4"), cluster).isEmpty)
        let message = self.message(self.pod("new", priority: 100), cluster)
        let plan = "found a potential placement for pod on node n1, preempting 1 victims"
        #expect(message == "0/1 nodes are available: 1 Insufficient cpu. preemption: \(plan)")
    }

    @Test func podsThatABudgetKeepsStayIfOthersCanGo() {
        let cluster = self.cluster(["n1": [self.pod("kept", cpu: "2"), self.pod("free", priority: 5, cpu: "2")]])
        let new = self.pod("new", priority: 100, cpu: "2")
        #expect(self.victims(new, cluster) == ["n1/kept"])
        var budget = PolicyV1.PodDisruptionBudget {
            $0.metadata.namespace = "default"
            $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "kept"] }
        }
        let key = ObjectKey(namespace: "default", name: "budget")
        cluster.budgets[key] = budget
        #expect(self.victims(new, cluster) == ["n1/free"])
        budget.status.disruptionsAllowed = 1
        cluster.budgets[key] = budget
        #expect(self.victims(new, cluster) == ["n1/kept"])
    }

    @Test func theNodeWithTheLeastHarmIsChosen() {
        func candidate(_ node: String, _ violations: Int, _ victims: [(Int32, Int64)]) -> PreemptionCandidate {
            let pods = victims.enumerated().map { number, victim in
                ScheduledPod(self.pod("\(node)-\(number)", priority: victim.0, started: victim.1))
            }
            return PreemptionCandidate(node: node, victims: pods, violations: violations)
        }
        // Each is better than all before it, by the next rule.
        let candidates = [
            candidate("violating", 1, [(0, 1)]),
            candidate("highest", 0, [(5, 1)]),
            candidate("sum", 0, [(4, 1), (4, 1)]),
            candidate("old", 0, [(4, 1), (-10, 9)]),
            candidate("young", 0, [(4, 2), (-10, 3)]),
            candidate("one", 0, [(4, 1)]),
        ]
        for count in 1...candidates.count {
            let some = candidates.prefix(count)
            #expect(PreemptionCandidate.best(of: some.reversed())?.node == some.last?.node)
        }
    }

    @Test func whoMayNotPreemptIsTold() {
        let cluster = self.cluster(["n1": [self.pod("a", cpu: "4")]])
        let polite = self.pod("new", priority: 100) { $0.spec.preemptionPolicy = "Never" }
        let head = "0/1 nodes are available: 1 Insufficient cpu. preemption: "
        #expect(self.message(polite, cluster) == head + "not eligible due to preemptionPolicy=Never.")
        let none = "0/1 nodes are available: 1 No preemption victims found for incoming pod."
        #expect(self.message(self.pod("new"), cluster) == head + none)
    }

    @Test func oneRoundOfVictimsIsEnough() {
        let ending = self.pod("a", cpu: "4") {
            $0.metadata.deletionTimestamp = MetaV1.Time(Instant(nanosecondsSinceEpoch: 1_000_000_000))
            $0.status.conditions = [
                CoreV1.PodCondition {
                    $0.type = "DisruptionTarget"
                    $0.status = "True"
                    $0.reason = "PreemptionByScheduler"
                }
            ]
        }
        let cluster = self.cluster(["n1": [ending], "n2": [self.pod("b", cpu: "4")]])
        let new = self.pod("new", priority: 100)
        cluster.nominate(ScheduledPod(new), to: "n1")
        guard case .refused(let reason, true)? = self.preemption(new, cluster) else {
            Issue.record("must wait for its node")
            return
        }
        #expect(reason == "not eligible due to a terminating pod on the nominated node.")
    }

    @Test func roomThatIsMadeForAPodIsKeptForIt() {
        let cluster = self.cluster(["n1": [], "n2": [self.pod("a", cpu: "3")]])
        let new = self.pod("new", priority: 100, cpu: "4")
        cluster.nominate(ScheduledPod(new), to: "n1")
        #expect(self.decide(self.pod("lesser", cpu: "1"), cluster) == .node("n2"))
        #expect(self.decide(self.pod("greater", priority: 200, cpu: "4"), cluster) == .node("n1"))
        #expect(self.decide(new, cluster) == .node("n1"))
        let greater = ScheduledPod(self.pod("greater", priority: 200))
        #expect(cluster.outdone(by: greater, on: "n1").map(\.metadata.name) == ["new"])
        // It has a node now, and waits for none.
        cluster.place(ScheduledPod(new), on: "n2", isAssumed: true)
        #expect(cluster.nomination(of: ObjectKey(new.metadata)) == nil)
    }
}
