internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl exec (POD | TYPE/NAME) [-c CONTAINER] [-i] [-t] -- COMMAND [ARG …]`.
struct ExecCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "exec", abstract: "Run a program inside a pod.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var wait: PodWaitOptions
    @Argument(help: "POD or TYPE/NAME") var target: String?
    // This is the deprecated form of a command without the two dashes.
    @Argument(help: .private) var undashed: String?
    @Argument(parsing: .postTerminator, help: "The command and its arguments.") var command: [String] = []
    @OptionGroup var streams: PodStreamOptions

    func run(_ session: Session) async throws {
        if self.undashed != nil || (self.command.isEmpty && self.target != nil && !self.files.isEmpty) {
            throw CommandError.usage(
                "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead",
                of: "exec"
            )
        }
        guard self.target != nil || !self.files.isEmpty else {
            throw CommandError("pod, type/name or --filename must be specified")
        }
        guard !self.command.isEmpty else {
            throw CommandError("you must specify at least one command for the container")
        }
        let timeout = try self.wait.timeout(of: "exec")
        let target = try await self.target(session)
        let pod = try await target.pod(for: .attaching, timeout: timeout, failure: "cannot attach to", session).pod
        let stdin = self.streams.stdin
        let quiet = self.streams.quiet
        let streams = LocalStreams(stdin: stdin, tty: self.streams.tty, quiet: quiet, session.terminal)
        let execution = try PodExecution(
            pod: pod,
            container: self.streams.container,
            command: self.command,
            quiet: quiet,
            session: session
        )
        var command = try streams.command(session.terminal)
        if let size = streams.size { command.sizes = [size] }
        let request = execution.request(hasInput: stdin, hasTerminal: streams.isRaw)
        let prepared = command
        try await streams.whileAttached { try await prepared.run(request, session) }
    }

    private func target(_ session: Session) async throws -> PodTarget {
        if let name = self.target { return try await PodTarget(name, session) }
        var failures: [any Error] = []
        let manifests = try await self.files.read(session, failures: &failures)
        try failures.throwAll()
        guard let manifest = manifests.first, manifests.count == 1 else {
            throw CommandError("cannot exec into multiple objects at a time")
        }
        return PodTarget(
            resource: manifest.resource,
            object: try await session.client.get(
                manifest.resource.groupVersionResource,
                namespace: manifest.namespace,
                name: manifest.name
            )
        )
    }
}
