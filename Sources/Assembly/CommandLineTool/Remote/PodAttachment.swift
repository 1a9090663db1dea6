internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// Attaches to the process that is already running in a container.
struct PodAttachment {
    var pod: CoreV1.Pod
    var stdin: Bool
    var tty: Bool
    var quiet: Bool
    /// Gets the size in bytes of each piece of output, on either stream.
    var onOutput: @Sendable (Int) -> Void = { _ in }

    /// Stays attached until the container ends or the connection does.
    func run(container name: String?, _ session: Session) async throws {
        let container: PodContainer
        do {
            container = try PodContainer.choose(name, in: self.pod, quiet: self.quiet, session.terminal)
        } catch let error as CommandError {
            throw CommandError("cannot attach to the container: \(error.message)")
        }
        if self.tty, !container.hasTerminal, !self.quiet {
            session.terminal.writeError(
                "error: Unable to use a TTY - container \(container.name) did not allocate one\n"
            )
        }
        // Whether there is a terminal was decided when the container was made.
        let streams = LocalStreams(
            stdin: self.stdin,
            tty: container.hasTerminal,
            quiet: self.quiet,
            session.terminal
        )
        var command = try streams.command(session.terminal, onOutput: self.onOutput)
        if let size = streams.size {
            // A change of size makes programs redraw the screen for the newly attached client.
            let other = Terminal.Size(columns: size.columns &+ 1, rows: size.rows &+ 1)
            command.sizes = [other, size]
        }
        if !self.quiet {
            session.terminal.writeError(
                "All commands and output from this session will be recorded in container logs, including credentials "
                    + "and sensitive information passed through the command prompt.\n"
                    + "If you don't see a command prompt, try pressing enter.\n"
            )
        }
        let request = self.request(container, isRaw: streams.isRaw)
        let prepared = command
        try await streams.whileAttached { try await prepared.run(request, session) }
        self.tellHowToReturn(container, isRaw: streams.isRaw, session.terminal)
    }

    private func request(_ container: PodContainer, isRaw: Bool) -> APIRequest {
        APIRequest.stream("attach", of: self.pod.key, container: container.name)
            .running([], hasInput: self.stdin, hasTerminal: isRaw)
    }

    private func tellHowToReturn(_ container: PodContainer, isRaw: Bool, _ terminal: any OutputStreams) {
        guard !self.quiet, self.stdin, isRaw, self.pod.spec.restartPolicy == .always else { return }
        let command =
            "mctl attach \(self.pod.metadata.name) -c \(container.name) -n \(self.pod.metadata.namespace) -i -t"
        terminal.write(
            container.isEphemeral
                ? "Session ended, the ephemeral container will not be restarted but may be reattached using "
                    + "'\(command)' if it is still running\n"
                : "Session ended, resume using '\(command)' command\n"
        )
    }
}
