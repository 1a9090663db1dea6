import APIRules
import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct CronJobTests {
    struct ScheduleCase: Sendable {
        var schedule: String
        var after: Int64
        var next: Int64
    }

    // 1,700,000,000 is Tuesday, 14 November 2023, 22:13:20 UTC.
    @Test(arguments: [
        ScheduleCase(schedule: "* * * * *", after: 1_700_000_000, next: 1_700_000_040),
        ScheduleCase(schedule: "*/15 * * * *", after: 1_700_000_000, next: 1_700_000_100),
        ScheduleCase(schedule: "@hourly", after: 1_700_000_000, next: 1_700_002_800),
        ScheduleCase(schedule: "30 3 * * *", after: 1_700_000_000, next: 1_700_019_000),
        ScheduleCase(schedule: "0 0 * * SUN", after: 1_700_000_000, next: 1_700_352_000),
        ScheduleCase(schedule: "0 0 1 1 *", after: 1_700_000_000, next: 1_704_067_200),
        ScheduleCase(schedule: "0 0 29 2 *", after: 1_700_000_000, next: 1_709_164_800),
        ScheduleCase(schedule: "0 12 15 * 3", after: 1_700_000_000, next: 1_700_049_600),
        ScheduleCase(schedule: "5,10-12 22 * * *", after: 1_700_000_000, next: 1_700_085_900),
        // Steps restrict a field as numbers do: Wednesday the 15th is an odd day, though no Monday.
        ScheduleCase(schedule: "0 0 */2 * 1", after: 1_700_000_000, next: 1_700_006_400),
        ScheduleCase(schedule: "0 0 */1 * 1", after: 1_700_000_000, next: 1_700_438_400),
        ScheduleCase(schedule: "@every 1m", after: 1_700_000_000, next: 1_700_000_060),
        ScheduleCase(schedule: "@every 1h30m", after: 1_700_000_000, next: 1_700_005_400),
    ])
    func nextMoments(test: ScheduleCase) throws {
        let schedule = try #require(CronSchedule(test.schedule))
        let after = Instant(nanosecondsSinceEpoch: test.after * 1_000_000_000)
        #expect(schedule.next(after: after) { _ in .zero }?.secondsSinceEpoch == test.next)
    }

    @Test func zonesShiftTheClock() throws {
        let schedule = try #require(CronSchedule("0 0 * * *"))
        let after = Instant(nanosecondsSinceEpoch: 1_700_000_000 * 1_000_000_000)
        // Midnight one hour east of Greenwich is 23:00 there.
        #expect(schedule.next(after: after) { _ in .seconds(3600) }?.secondsSinceEpoch == 1_700_002_800)
    }

    @Test(arguments: [
        "", "* * * *", "60 * * * *", "* 24 * * *", "a * * * *", "*/0 * * * *", "5-1 * * * *", "@never", "* * * * 7",
    ])
    func nonsenseIsRefused(schedule: String) {
        #expect(CronSchedule(schedule) == nil)
    }

    @Test func dayThatNeverComesEndsTheSearch() throws {
        let schedule = try #require(CronSchedule("0 0 30 2 *"))
        #expect(schedule.next(after: Instant(nanosecondsSinceEpoch: 0)) { _ in .zero } == nil)
    }

    private let key = ObjectKey(namespace: "default", name: "tick")

    private func simulation(_ build: (inout BatchV1.CronJob) -> Void = { _ in }) -> Simulation {
        var cron = BatchV1.CronJob {
            $0.metadata.namespace = "default"
            $0.metadata.name = "tick"
            $0.spec.schedule = "* * * * *"
            $0.spec.jobTemplate.spec.completions = 1
            $0.spec.jobTemplate.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["job": "tick"] }
            $0.spec.jobTemplate.spec.template.metadata.labels = ["job": "tick"]
            $0.spec.jobTemplate.spec.template.spec.restartPolicy = "Never"
        }
        build(&cron)
        var simulation = Simulation([CronJobController(), JobController(), JobOrphanController(), GarbageCollector()])
        simulation.create(cron)
        simulation.settle()
        return simulation
    }

    private func jobs(_ simulation: Simulation) -> [String] {
        simulation.world.list(BatchV1.Job.self).map(\.metadata.name)
    }

    private func endPods(_ simulation: inout Simulation) {
        for pod in simulation.world.list(CoreV1.Pod.self) where pod.status.phase.isEmpty {
            simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.status.phase = "Succeeded" }
        }
        simulation.settle()
    }

    @Test func everyMinuteHasItsJobAndTheOldOnesGo() throws {
        var simulation = self.simulation()
        #expect(self.jobs(simulation).isEmpty)
        for _ in 0..<6 {
            simulation.advance(by: .seconds(60))
            simulation.settle()
            #expect(simulation.world.get(BatchV1.CronJob.self, self.key)?.status.active.count == 1)
            self.endPods(&simulation)
        }
        let minute = 1_700_000_000 / 60
        #expect(self.jobs(simulation) == (4...6).map { "tick-\(minute + $0)" })
        let status = try #require(simulation.world.get(BatchV1.CronJob.self, self.key)).status
        #expect(status.active.isEmpty && status.lastSuccessfulTime != nil)
        #expect(status.lastScheduleTime?.seconds == Int64((minute + 6) * 60))
    }

    @Test func policyDecidesWhatHappensToAJobThatStillRuns() {
        for (policy, count) in [("Allow", 3), ("Forbid", 1), ("Replace", 1)] {
            var simulation = self.simulation { $0.spec.concurrencyPolicy = .init(rawValue: policy) }
            for _ in 0..<3 {
                simulation.advance(by: .seconds(60))
                simulation.settle()
            }
            let running = simulation.world.list(BatchV1.Job.self).filter { $0.metadata.deletionTimestamp == nil }
            #expect(running.count == count, "\(policy)")
        }
    }

    @Test func aJobThatIsBeingDeletedHoldsBackTheNextRun() throws {
        var simulation = self.simulation { $0.spec.concurrencyPolicy = .forbid }
        simulation.advance(by: .seconds(60))
        simulation.settle()
        let first = ObjectKey(try #require(simulation.world.list(BatchV1.Job.self).first).metadata)
        simulation.delete(BatchV1.Job.resource, first, finalizer: "example.com/slow")
        simulation.advance(by: .seconds(60))
        simulation.settle()
        #expect(self.jobs(simulation) == [first.name])
        simulation.remove(BatchV1.Job.resource, first)
        simulation.settle()
        #expect(self.jobs(simulation) == ["tick-\(1_700_000_120 / 60)"])
    }

    @Test(arguments: ["Forbid", "Replace"])
    func jobThatWasStartedByHandDoesNotCount(policy: String) throws {
        var simulation = self.simulation { $0.spec.concurrencyPolicy = .init(rawValue: policy) }
        let cron = try #require(simulation.world.get(BatchV1.CronJob.self, self.key))
        simulation.create(
            BatchV1.Job {
                $0.metadata.namespace = "default"
                $0.metadata.name = "tick-1"
                $0.metadata.ownerReferences = [MetaV1.OwnerReference(controller: cron)]
                $0.spec = cron.spec.jobTemplate.spec
                $0.spec.suspend = true
            }
        )
        simulation.advance(by: .seconds(60))
        simulation.settle()
        let scheduled = "tick-\(1_700_000_060 / 60)"
        #expect(self.jobs(simulation) == ["tick-1", scheduled])
        #expect(simulation.world.get(BatchV1.CronJob.self, self.key)?.status.active.map(\.name) == [scheduled])
        let warning = "UnexpectedJob: Saw a job that the controller did not create or forgot: tick-1"
        #expect(simulation.events.contains(warning))
    }

    @Test func aJobThatTheStatusLacksIsAdopted() {
        var simulation = self.simulation()
        simulation.advance(by: .seconds(60))
        simulation.settle()
        simulation.change(BatchV1.CronJob.self, self.key) { $0.status = BatchV1.CronJobStatus() }
        simulation.settle()
        let name = "tick-\(1_700_000_060 / 60)"
        let status = simulation.world.get(BatchV1.CronJob.self, self.key)?.status
        #expect(self.jobs(simulation) == [name])
        #expect(status?.active.map(\.name) == [name] && status?.lastScheduleTime != nil)
    }

    @Test func theJobOfAFormerCronJobOfThatNameIsIgnored() throws {
        var cron = try #require(self.simulation().world.get(BatchV1.CronJob.self, self.key))
        // Without a garbage collector, the Job outlives its owner.
        var simulation = Simulation([CronJobController()])
        simulation.create(cron)
        cron.metadata.uid = "former"
        simulation.create(
            BatchV1.Job {
                $0.metadata.namespace = "default"
                $0.metadata.name = "tick-1"
                $0.metadata.ownerReferences = [MetaV1.OwnerReference(controller: cron)]
            }
        )
        simulation.advance(by: .seconds(60))
        simulation.settle()
        #expect(simulation.events == ["SuccessfulCreate: Created job tick-\(1_700_000_060 / 60)"])
    }

    @Test func aRunWhoseNameIsTakenDoesNotCountAsScheduled() throws {
        let cron = try #require(self.simulation().world.get(BatchV1.CronJob.self, self.key))
        var simulation = Simulation([CronJobController()])
        simulation.create(cron)
        simulation.create(
            BatchV1.Job {
                $0.metadata.namespace = "default"
                $0.metadata.name = "tick-\(1_700_000_060 / 60)"
            }
        )
        simulation.advance(by: .seconds(60))
        simulation.settle()
        #expect(simulation.world.get(BatchV1.CronJob.self, self.key)?.status == BatchV1.CronJobStatus())
    }

    @Test func whatWasMissedIsMadeUpForOnce() {
        var simulation = self.simulation()
        simulation.advance(by: .seconds(3600))
        simulation.settle()
        #expect(self.jobs(simulation) == ["tick-\(1_700_003_600 / 60)"])
    }

    @Test func latestOfManyMissedRunsStarts() {
        var simulation = self.simulation { $0.spec.schedule = "0 3 * * *" }
        simulation.advance(by: .seconds(200 * 86_400))
        simulation.settle()
        let today = simulation.now.secondsSinceEpoch / 86_400 * 86_400
        #expect(self.jobs(simulation) == ["tick-\((today + 3 * 3600) / 60)"])
        #expect(simulation.events.contains { $0.hasPrefix("TooManyMissedTimes: too many missed start times.") })
    }

    @Test func periodsGoOnFromTheLastRun() {
        var simulation = self.simulation { $0.spec.schedule = "@every 7m" }
        for minutes in [7, 21] {
            simulation.advance(by: .seconds(minutes * 60 + 10))
            simulation.settle()
        }
        // Due were the 7th, 14th, 21st and 28th minute; the last of those that were missed is made up for.
        #expect(self.jobs(simulation) == [7, 28].map { "tick-\((1_700_000_000 + $0 * 60) / 60)" })
    }

    @Test func scheduleThatNeverComesIsTold() {
        let simulation = self.simulation { $0.spec.schedule = "0 0 31 2 *" }
        let problem = "time difference between two schedules is less than 1 second"
        #expect(Set(simulation.events) == ["InvalidSchedule: invalid schedule: 0 0 31 2 * : \(problem)"])
    }

    @Test func replacedJobGoesWithItsPods() throws {
        var simulation = self.simulation { $0.spec.concurrencyPolicy = "Replace" }
        for _ in 0..<2 {
            simulation.advance(by: .seconds(60))
            simulation.settle()
        }
        let minute = 1_700_000_000 / 60
        #expect(self.jobs(simulation) == ["tick-\(minute + 2)"])
        #expect(simulation.world.list(CoreV1.Pod.self).count == 1)
        #expect(simulation.events.contains("SuccessfulDelete: Deleted job tick-\(minute + 1)"))
        let status = try #require(simulation.world.get(BatchV1.CronJob.self, self.key)).status
        #expect(status.active.map(\.name) == ["tick-\(minute + 2)"])
    }

    @Test func scheduledTimeIsThatOfTheZone() throws {
        var simulation = self.simulation {
            $0.spec.schedule = "30 6 * * *"
            $0.spec.timeZone = "Asia/Kolkata"
        }
        simulation.advance(by: .seconds(86_400))
        simulation.settle()
        let job = try #require(simulation.world.list(BatchV1.Job.self).first)
        let time = job.metadata.annotations["batch.kubernetes.io/cronjob-scheduled-timestamp"]
        #expect(time == "2023-11-15T06:30:00+05:30")
    }

    @Test func suspendedCronJobMakesNone() {
        var simulation = self.simulation { $0.spec.suspend = true }
        simulation.advance(by: .seconds(600))
        simulation.change(BatchV1.CronJob.self, self.key) { $0.metadata.labels = ["a": "b"] }
        simulation.settle()
        #expect(self.jobs(simulation).isEmpty)
    }

    @Test func midnightAfterTheShortDayIsNotMissed() throws {
        // In Berlin summer time began on Sunday, 31 March 2024, at 01:00 UTC.
        let schedule = try #require(CronSchedule("0 0 * * MON"))
        let friday = Instant(nanosecondsSinceEpoch: 1_711_713_600 * 1_000_000_000)
        let next = schedule.next(after: friday) { .seconds($0.secondsSinceEpoch < 1_711_846_800 ? 3600 : 7200) }
        #expect(next.map { TimeText.encode(seconds: $0.secondsSinceEpoch) } == "2024-03-31T22:00:00Z")
    }
}
