internal import ArgumentParser
internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Prints a rollout's progress and, with `--watch` (the default), follows it until it is done.
struct RolloutStatusCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "status", abstract: "Follow a rollout's progress.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var targets: RolloutTargets
    @Flag(name: [.short, .long], inversion: .prefixedNo, help: "Watch the rollout until it is done.") var watch = true
    @Option(name: .long, help: "Watch timeout, such as 90s or 5m; 0s: none.") var timeout = "0s"
    @Option(name: .long, help: "The revision that a deployment is to run; 0: the latest.") var revision: Int64 = 0

    func run(_ session: Session) async throws {
        guard let nanoseconds = DurationText.decode(self.timeout) else {
            throw CommandError("invalid argument \"\(self.timeout)\" for \"--timeout\" flag: invalid duration")
        }
        guard self.revision >= 0 else {
            throw CommandError("revision must be a positive integer: \(self.revision)")
        }
        try await self.targets.forEach(session) { workload in
            let revision = self.revision
            let watches = self.watch
            let limit = nanoseconds > 0 && watches ? Duration.nanoseconds(nanoseconds) : nil
            let late = CommandError("timed out waiting for the condition")
            try await SystemWallClock().withTimeout(limit, throwing: late) {
                try await Self.follow(workload, revision: revision, watches: watches, session)
            }
        }
    }

    private static func follow(
        _ workload: RolloutWorkload,
        revision: Int64,
        watches: Bool,
        _ session: Session
    ) async throws {
        func show(_ object: Message) throws -> Bool {
            let status = try RolloutStatus(object, kind: workload.resource.kind, revision: revision)
            session.terminal.write(status.text + "\n")
            return status.isDone
        }
        guard try !show(workload.object), watches else { return }
        let metadata = workload.metadata
        let scope = InformerScope(workload.resource.groupVersionResource, object: ObjectKey(metadata))
        let feed = ObjectFeed(scope, client: session.client) { $0 }
        try await feed.wait(from: metadata.resourceVersion, clock: SystemWallClock()) { change in
            guard let object = change.present.first else { throw CommandError("object has been deleted") }
            return try show(object)
        }
    }
}
