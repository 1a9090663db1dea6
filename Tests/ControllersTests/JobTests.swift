import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

struct JobTests {
    let key = ObjectKey(namespace: "default", name: "work")

    func job(_ build: (inout BatchV1.Job) -> Void = { _ in }) -> BatchV1.Job {
        var job = BatchV1.Job {
            $0.metadata.namespace = "default"
            $0.metadata.name = "work"
            $0.spec.parallelism = 1
            $0.spec.completions = 1
            $0.spec.backoffLimit = 6
            $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["job": "work"] }
            $0.spec.template.metadata.labels = ["job": "work"]
            $0.spec.template.spec.restartPolicy = "Never"
            $0.spec.template.spec.containers = [CoreV1.Container { $0.name = "c" }]
        }
        build(&job)
        return job
    }

    func simulation(_ job: BatchV1.Job) -> Simulation {
        var simulation = Simulation([
            JobController(), JobOrphanController(), FinishedJobController(), GarbageCollector(),
        ])
        simulation.create(job)
        simulation.settle()
        return simulation
    }

    func status(_ simulation: Simulation) throws -> BatchV1.JobStatus {
        try #require(simulation.world.get(BatchV1.Job.self, self.key)).status
    }

    /// All active pods end so, or only that of an index.
    func end(_ simulation: inout Simulation, _ phase: String, exitCode: Int32 = 0, index: Int? = nil) {
        let container = CoreV1.ContainerStatus {
            $0.name = "c"
            $0.state.terminated = CoreV1.ContainerStateTerminated {
                $0.exitCode = exitCode
                $0.finishedAt = MetaV1.Time(simulation.now)
            }
        }
        for pod in simulation.world.list(CoreV1.Pod.self) where pod.status.phase.isEmpty {
            let own = pod.metadata.annotations["batch.kubernetes.io/job-completion-index"]
            guard index.map({ String($0) == own }) ?? true else { continue }
            simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) {
                $0.status.phase = .init(rawValue: phase)
                $0.status.containerStatuses = [container]
            }
        }
        simulation.settle()
    }

    func condition(_ simulation: Simulation, _ type: String) throws -> String? {
        try self.status(simulation).conditions.first { $0.type.rawValue == type && $0.status == "True" }?.reason
    }

    @Test(arguments: [true, false]) func thePodIsCreatedBeforeTheStatusIsWritten(isAdmitted: Bool) throws {
        var simulation = Simulation([JobController()])
        simulation.admits = { _, _ in isAdmitted }
        simulation.create(self.job())
        var kinds: [String] = []
        _ = simulation.step { result, _ in
            kinds = result.writes.map { if case .create = $0.action { "create" } else { "other" } }
        }
        #expect(kinds == ["create"])
        #expect(try self.status(simulation).startTime != nil)
        #expect(try self.status(simulation).active == (isAdmitted ? 1 : 0))
    }

    @Test func runsUntilEnoughHaveSucceeded() throws {
        var simulation = self.simulation(
            self.job {
                $0.spec.completions = 5
                $0.spec.parallelism = 2
            }
        )
        for expected in [2, 2, 1] {
            #expect(try self.status(simulation).active == Int32(expected))
            self.end(&simulation, "Succeeded")
        }
        let status = try self.status(simulation)
        #expect(status.succeeded == 5 && status.active == 0 && status.failed == 0)
        #expect(status.completionTime != nil && status.startTime != nil)
        #expect(try self.condition(simulation, "Complete") == "CompletionsReached")
        let pods = simulation.world.list(CoreV1.Pod.self)
        #expect(pods.count == 5 && pods.allSatisfy { $0.metadata.finalizers.isEmpty })
        #expect(pods.allSatisfy { $0.metadata.labels["batch.kubernetes.io/job-name"] == "work" })
        #expect(simulation.events.last == "Completed: Job completed")
    }

    @Test func failuresAreTriedAgainAfterAPauseAndThenNoMore() throws {
        var simulation = self.simulation(self.job { $0.spec.backoffLimit = 2 })
        for pause in [10, 20] {
            self.end(&simulation, "Failed")
            #expect(try self.status(simulation).active == 0)
            simulation.advance(by: .seconds(pause))
            simulation.settle()
            #expect(try self.status(simulation).active == 1)
        }
        self.end(&simulation, "Failed")
        #expect(try self.condition(simulation, "Failed") == "BackoffLimitExceeded")
        #expect(try self.status(simulation).failed == 3)
        #expect(simulation.events.last == "BackoffLimitExceeded: Job has reached the specified backoff limit")
    }

    @Test func podsThatGoOnStayActiveDuringThePause() throws {
        var simulation = self.simulation(
            self.job {
                $0.spec.completionMode = .indexed
                $0.spec.completions = 2
                $0.spec.parallelism = 2
            }
        )
        self.end(&simulation, "Failed", index: 0)
        let status = try self.status(simulation)
        #expect(simulation.world.list(CoreV1.Pod.self).count == 2)
        #expect(status.active == 1 && status.failed == 1)
    }

    @Test func deadlineEndsTheJob() throws {
        var simulation = self.simulation(self.job { $0.spec.activeDeadlineSeconds = 30 })
        simulation.advance(by: .seconds(29))
        simulation.settle()
        #expect(try self.condition(simulation, "Failed") == nil)
        simulation.advance(by: .seconds(1))
        simulation.settle()
        let pods = simulation.world.list(CoreV1.Pod.self)
        #expect(pods.isEmpty)
        #expect(try self.condition(simulation, "Failed") == "DeadlineExceeded")
    }

    @Test func indexesAreDoneOnceEach() throws {
        var simulation = self.simulation(
            self.job {
                $0.spec.completionMode = "Indexed"
                $0.spec.completions = 4
                $0.spec.parallelism = 3
            }
        )
        let annotation = "batch.kubernetes.io/job-completion-index"
        #expect(simulation.world.list(CoreV1.Pod.self).map { $0.metadata.annotations[annotation] } == ["0", "1", "2"])
        #expect(simulation.world.list(CoreV1.Pod.self)[1].spec.hostname == "work-1")
        self.end(&simulation, "Succeeded")
        #expect(try self.status(simulation).completedIndexes == "0-2")
        self.end(&simulation, "Succeeded")
        #expect(try self.status(simulation).completedIndexes == "0-3")
        #expect(try self.condition(simulation, "Complete") == "CompletionsReached")
    }

    @Test func suspendedJobHasNoPods() throws {
        var simulation = self.simulation(self.job())
        simulation.change(BatchV1.Job.self, self.key) { $0.spec.suspend = true }
        simulation.settle()
        #expect(try self.status(simulation).active == 0)
        #expect(try self.condition(simulation, "Suspended") == "JobSuspended")
        #expect(try self.status(simulation).startTime == nil)
        // Pods that were stopped have not failed.
        #expect(try self.status(simulation).failed == 0)
        simulation.advance(by: .seconds(60))
        simulation.change(BatchV1.Job.self, self.key) { $0.spec.suspend = false }
        simulation.settle()
        #expect(simulation.world.list(CoreV1.Pod.self).count { $0.metadata.deletionTimestamp == nil } == 1)
        #expect(try self.status(simulation).startTime?.instant == simulation.now)
    }

    @Test func aWorkQueueThatIsSuspendedAfterASuccessCompletes() throws {
        var simulation = self.simulation(
            self.job {
                $0.spec.completions = nil
                $0.spec.parallelism = 2
            }
        )
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first)
        simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.status.phase = .succeeded }
        simulation.settle()
        simulation.change(BatchV1.Job.self, self.key) { $0.spec.suspend = true }
        simulation.run()
        #expect(try self.status(simulation).conditions.map(\.type) == [.successCriteriaMet, .complete])
        #expect(try self.status(simulation).startTime != nil)
    }

    @Test func finishedJobGoesAfterItsTime() throws {
        var simulation = self.simulation(self.job { $0.spec.ttlSecondsAfterFinished = 60 })
        self.end(&simulation, "Succeeded")
        #expect(simulation.world.get(BatchV1.Job.self, self.key) != nil)
        simulation.advance(by: .seconds(60))
        simulation.settle()
        #expect(simulation.world.get(BatchV1.Job.self, self.key) == nil)
        #expect(simulation.world.list(CoreV1.Pod.self).isEmpty)
    }

    @Test(.long) func aThousandJobsFailAtOnce() {
        var simulation = Simulation([JobController()])
        for name in (0..<1000).map({ "work-\($0)" }) {
            simulation.create(
                self.job {
                    $0.metadata.name = name
                    $0.spec.backoffLimit = 0
                    $0.spec.selector?.matchLabels = ["job": name]
                    $0.spec.template.metadata.labels = ["job": name]
                }
            )
        }
        simulation.settle()
        self.end(&simulation, "Failed", exitCode: 1)
        let jobs = simulation.world.list(BatchV1.Job.self).map(\.status)
        #expect(jobs.count { $0.failed == 1 && $0.conditions.last?.type == "Failed" } == 1000)
        #expect(simulation.events.count { $0.hasPrefix("BackoffLimitExceeded") } == 1000)
        #expect(simulation.world.list(CoreV1.Pod.self).count(where: \.metadata.finalizers.isEmpty) == 1000)
    }

    @Test func aPodThatAwaitsItsReplacementDoesNotBlockItsNamespace() {
        var simulation = self.simulation(
            self.job {
                $0.spec.completionMode = "Indexed"
                $0.spec.backoffLimitPerIndex = 1
            }
        )
        self.end(&simulation, "Failed", exitCode: 1)
        #expect(simulation.world.list(CoreV1.Pod.self).map(\.metadata.finalizers.count) == [1])
        var namespace = CoreV1.Namespace { $0.metadata.name = "default" }
        namespace.metadata.deletionTimestamp = MetaV1.Time(simulation.now)
        simulation.create(namespace)
        simulation.settle()
        #expect(simulation.world.list(CoreV1.Pod.self).map(\.metadata.finalizers.count) == [0])
    }
}
