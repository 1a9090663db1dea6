internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

struct RolloutPauseCommand: ChangingCommand {
    static let configuration = CommandConfiguration(commandName: "pause", abstract: "Hold back new rollouts.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var targets: RolloutTargets

    func run(_ session: Session) async throws {
        var writer = try self.writer(session, manager: ObjectWriter.rolloutManager)
        try await self.targets.forEach(session) { workload in
            guard let isPaused = workload.isPaused else {
                throw CommandError("\(workload.quoted) pausing is not supported")
            }
            guard !isPaused else { throw CommandError("\(workload.quoted) is already paused") }
            try await writer.patch(workload, type: .strategicMerge, patch: ["spec": ["paused": true]], action: "paused")
        }
    }
}

struct RolloutResumeCommand: ChangingCommand {
    static let configuration = CommandConfiguration(commandName: "resume", abstract: "Let paused rollouts go on.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var targets: RolloutTargets

    func run(_ session: Session) async throws {
        var writer = try self.writer(session, manager: ObjectWriter.rolloutManager)
        try await self.targets.forEach(session) { workload in
            guard let isPaused = workload.isPaused else {
                throw CommandError("\(workload.quoted) resuming is not supported")
            }
            guard isPaused else { throw CommandError("\(workload.quoted) is not paused") }
            try await writer.patch(workload, type: .strategicMerge, patch: ["spec": ["paused": nil]], action: "resumed")
        }
    }
}

struct RolloutRestartCommand: ChangingCommand {
    static let configuration = CommandConfiguration(commandName: "restart", abstract: "Roll out fresh pods.")

    static let annotation = "kubectl.kubernetes.io/restartedAt"

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var targets: RolloutTargets

    func run(_ session: Session) async throws {
        let now = TimeText.encode(seconds: SystemWallClock().now().secondsSinceEpoch)
        let annotations: JSONValue = [Self.annotation: .string(now)]
        var writer = try self.writer(session, manager: ObjectWriter.rolloutManager)
        try await self.targets.forEach(session) { workload in
            guard workload.hasRevisions else {
                throw CommandError("\(workload.quoted) restarting is not supported")
            }
            guard workload.isPaused != true else {
                throw CommandError("\(workload.quoted) can't restart paused deployment (run rollout resume first)")
            }
            let patch: JSONValue = ["spec": ["template": ["metadata": ["annotations": annotations]]]]
            try await writer.patch(workload, type: .strategicMerge, patch: patch, action: "restarted")
        }
    }
}

extension RolloutWorkload {
    /// True if the workload is paused; nil for kinds that cannot be paused.
    fileprivate var isPaused: Bool? {
        guard self.object.schema == AppsV1.Deployment.schema else { return nil }
        return AppsV1.Deployment(underlying: self.object).spec.paused
    }
}
