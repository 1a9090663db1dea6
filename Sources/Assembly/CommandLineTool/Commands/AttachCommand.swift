internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// `mctl attach (POD | TYPE/NAME | TYPE NAME) [-c CONTAINER] [-i] [-t]`.
struct AttachCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "attach",
        abstract: "Connect your terminal to the main process of a container."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var wait: PodWaitOptions
    @Argument(help: "POD, TYPE/NAME or TYPE NAME") var targets: [String] = []
    @OptionGroup var streams: PodStreamOptions

    func run(_ session: Session) async throws {
        let timeout = try self.wait.timeout(of: "attach")
        let target: PodTarget
        switch self.targets.count {
        case 0: throw CommandError("at least 1 argument is required for attach")
        case 1: target = try await PodTarget(self.targets[0], session)
        case 2: target = try await PodTarget(kind: self.targets[0], name: self.targets[1], session: session)
        default: throw CommandError("expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw \(self.saw)")
        }
        let pod = try await target.pod(for: .attaching, timeout: timeout, failure: "cannot attach to", session).pod
        let phase = pod.status.phase
        guard phase != .succeeded, phase != .failed else {
            throw CommandError("cannot attach a container in a completed pod; current phase is \(phase)")
        }
        let attachment = PodAttachment(
            pod: pod,
            stdin: self.streams.stdin,
            tty: self.streams.tty,
            quiet: self.streams.quiet
        )
        try await attachment.run(container: self.streams.container, session)
    }

    private var saw: String { "\(self.targets.count): [\(self.targets.joined(separator: " "))]" }
}
